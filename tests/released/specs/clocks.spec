protocol clocks

sort Node

process Node
    var seen: map Node -> 0..2 = {n: 0 for n in Node}

    action Hear(n: Node)
        seen[n] += 1

invariant Small: forall a, b: Node. seen[a][b] <= 2
instance three: Node = 3, bound forall a, b: Node. seen[a][b] <= 1
