# Its states fill a word to the last bit.
protocol full_clocks

sort Node

process Node
    var seen: map Node -> 0..15 = {n: 0 for n in Node}

    action Hear(n: Node)
        seen[n] += 1

invariant Small: forall a, b: Node. seen[a][b] <= 2
instance four: Node = 4, bound forall a, b: Node. seen[a][b] <= 1
