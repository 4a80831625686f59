sort Node
var x: 0..3 = 0
fair action Up
    x := (x + 1) % 4
liveness Back: always eventually x == 0

instance asking: Node = 2, asks Back  #!
    view x % 2, y, x'  #!
instance more: view x, Node = 2  #!
instance faulty: Node = 2, view x, fault loss <= 1  #!
instance tla: Node = 2, view <<x, x>>  #!
instance empty: Node = 2
    view  #!
