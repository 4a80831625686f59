protocol vector_counter
    "A replicated counter whose nodes send their whole vectors."
sort Node
param most: int
type Count = 0..most
message State(vector: map Node -> Count)
process Node
    var counts: map Node -> Count = {n: 0 for n in Node}
    action Increment
        require counts[self] < most
        counts[self] += 1
    action Share
        send State(counts)
    on State(vector)
        counts := {n: max(counts[n], vector[n]) for n in Node}
invariant OwnerIsAhead: forall a, b: Node. counts[a][b] <= counts[b][b]
instance two: Node = 2, most = 2
