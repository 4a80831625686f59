protocol vote
sort Node
quorum Majority of Node
message Vote(voter: Node)
process Node
    var voted: bool = false
    var votes: set[Node] = {}
    var leads: bool = false
    action Cast(c: Node)
        require not voted
        voted := true
        send Vote(self) to c
    on Vote(v)
        votes += {v}
    action Lead
        require len(votes) > len(Node) // 2
        leads := true
invariant One: forall a, b: Node. leads[a] and leads[b] implies a == b
terminal: true
instance three: Node = 3
