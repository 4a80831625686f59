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
lemma Found1:
    forall n: Node, m in sent Vote to n, n2: Node, m2 in sent Vote to n2. m.voter == m2.voter implies n == n2
lemma Found2: forall n: Node. leads[n] implies exists q: Majority. forall v in q. sent Vote(v) to n
lemma Found3: forall n, n2: Node. n in votes[n2] implies sent Vote(n) to n2
lemma Found4: forall m in sent Vote. voted[m.voter]
