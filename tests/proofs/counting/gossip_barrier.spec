protocol gossip_barrier
    "Nodes tell each other who has arrived, and leave when all have."
sort Node
message Heard(nodes: set[Node])
process Node
    var arrived: bool = false
    var known: set[Node] = {}
    var gone: bool = false
    action Arrive
        arrived := true
        known += {self}
    action Tell(n: Node)
        send Heard(known) to n
    on Heard(nodes)
        known += nodes
    action Leave
        require known == Node
        gone := true
invariant Barrier: forall a, b: Node. gone[a] implies arrived[b]
instance three: Node = 3
