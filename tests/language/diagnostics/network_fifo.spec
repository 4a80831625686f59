protocol t
network fifo capacity 3
sort Node
message M
process Node
    var x: bool = false
    on M
        x := true
    action Go(a: Node)
        for b in Node
            send M to b
        for b in Node
            send M to a  #!
action Global
    for n in Node
        send M to n  #!
invariant I: forall n: Node. x[n]
