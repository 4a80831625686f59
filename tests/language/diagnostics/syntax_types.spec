protocol t
sort A
var a: set(A) = {}  #!
var b: set<A> = {}  #!
var c: map[A, bool] = {k: false for k in A}  #!
var d: map A: bool = {k: false for k in A}  #!
var e: seq A = []  #!
var f: [A] = []  #!
var g: A | bool = none  #!
action Go
    pass
