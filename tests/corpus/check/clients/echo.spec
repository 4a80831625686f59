protocol echo

sort Node, Value
param need: int = 3

message Echo(v: Value)

process Node
    var said: bool = false
    var heard: set[(Node, Value)] = {}
    var out: Value? = none

    action Say(v: Value)
        require not said
        said := true
        send Echo(v)

    on Echo(v) from p
        require out == none and forall (q, w) in heard. q != p and w == v
        if len(heard) + 1 >= need
            out := v
            heard := {}
        else
            heard += {(p, v)}

invariant Agree: forall a, b: Node. out[a] != none and out[b] != none implies out[a] == out[b]
reachable Out: exists a: Node. out[a] != none
terminal: true

instance good: Node = 4, Value = 2, fault byzantine(Node) <= 1
    expect holds
instance bad: Node = 3, Value = 2, need = 2, fault byzantine(Node) <= 1
    expect violates Agree
