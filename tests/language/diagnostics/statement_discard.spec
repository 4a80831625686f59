protocol t
sort Node
message M(n: Node)
process Node
    var last: Node? = none
    action Go
        discard last == none  #!
        send M(self)
    on M(n)
        require last == none
        discard n == self  #!
        if last == none
            discard n == self  #!
        last := n
