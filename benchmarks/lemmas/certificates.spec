protocol certificates
    "A node decides when it is shown the votes of a majority."
sort Node, Value
message Vote(voter: Node, value: Value)
message Certificate(value: Value, voters: set[Node])
process Node
    var voted: Value? = none
    var votes: map Value -> set[Node] = {v: {} for v in Value}
    var decided: Value? = none
    action Cast(v: Value)
        require voted == none
        voted := v
        send Vote(self, v)
    on Vote(n, v)
        votes[v] += {n}
    action Show(v: Value)
        send Certificate(v, votes[v])
    on Certificate(v, voters)
        require 2 * len(voters) > len(Node)
        decided := v
invariant Agree: forall a, b: Node. decided[a] == none or decided[b] == none or decided[a] == decided[b]
instance three: Node = 3, Value = 2
