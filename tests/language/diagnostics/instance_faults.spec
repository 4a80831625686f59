protocol t
sort Node
message M
process Node
    durable x: bool = false
    var y: bool = false
    on M
        x := y
    action Go
        y := not x
        send M
var g: bool = false
action Global
    g := not g
instance a: Node = 2, fault crash(Node) <= 1, fault loss <= 2, fault loss(M) <= 1, fault duplication <= 1, volatile x, durable y
instance b: Node = 2, fault crash(Nod) <= 1  #!
instance c: Node = 2, fault crash <= 1  #!
instance d: Node = 2, fault crush(Node) <= 1  #!
instance e: Node = 2, fault loss(N) <= 1, fault duplication(Node) <= 2  #!
instance f: Node = 2, fault loss <= -1, fault stop(Node) <= true  #!
instance h: Node = 2, volatile z, durable g, volatile Node.x, volatile Nod.x  #!
instance i: Node = 2, bound g, bound not g  #!
instance j: Node = 2, bound 3  #!
instance k: Node = 2, bound x[self]  #!
