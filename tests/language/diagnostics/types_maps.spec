protocol t
sort Node
var s: set[Node] = {}
var m: map Node -> bool = {k: false for k in s}  #!
var n: map Node -> bool = {(k, k): false for k in Node}  #!
var o: map Node -> bool = {k: false for k in Node if k != k}
var p: map Node -> bool = {k: 3 for k in Node}  #!
var q: map Node -> bool = {}
action Go
    s := keys(m)
