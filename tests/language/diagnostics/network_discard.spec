protocol t
sort Node
network bag capacity 3
message M(n: Node)
process Node
    var last: Node? = none
    action Go
        send M(self)
    on M(n)
        discard n == self  #!
        last := n
