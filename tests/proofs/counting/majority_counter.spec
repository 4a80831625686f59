protocol majority_counter
    "Candidates count their votes."
sort Node
message Vote(voter: Node)
process Node
    var choice: Node? = none
    var granted: set[Node] = {}
    var tally: int = 0
    var leader: bool = false
    action Cast(c: Node)
        require choice == none
        choice := c
        send Vote(self) to c
    on Vote(v)
        require v not in granted
        granted += {v}
        tally += 1
    action Win
        require 2 * tally > len(Node)
        leader := true
invariant OneLeader: forall a, b: Node. leader[a] and leader[b] implies a == b
instance three: Node = 3
