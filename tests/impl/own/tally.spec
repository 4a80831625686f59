protocol tally
    "A counter that only grows, and whose replicas gossip."

sort Replica
param most: int

network set
message Counts(counts: map Replica -> 0..most)

process Replica
    durable counts: map Replica -> 0..most = {r: 0 for r in Replica}

    def total() = sum(counts[r] for r in Replica)

    action Add(n: 1..5)
        require counts[self] + n <= most
        counts[self] += n

    action Gossip
        send Counts(counts)

    on Counts(theirs)
        counts := {r: max(counts[r], theirs[r]) for r in Replica}

terminal: true
instance small: Replica = 2, most = 2
