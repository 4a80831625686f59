protocol t
sort Node
message M(n: 0..3)  #!
process Node
    var x: 0..3 = 0
    action Go
        send M(x)
    on M(n)
        discard n < x
        x := n
single process Boss
    var seen: 0..3 = 0
    on M(n)
        seen := n
invariant I: forall n: Node. seen >= x[n]
instance a: Node = 2, network fifo  #!
instance b: Node = 2, network set, network set  #!
instance c: Node = 2, network bags  #!
