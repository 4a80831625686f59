protocol t
sort Node
param root: Node
param other: Node = root  #!
var x: Node = root
assume root in Node  #!
action Go(n: Node)
    root := n  #!
    x := n if n != root else x
instance a: Node = 2, root = 1  #!
