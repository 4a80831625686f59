sort Clerk
network bag
message Note(n: 0..3)
process Clerk
    var written: 0..3 = 0
    var latest: 0..3 = 0
    action Write(peer: Clerk)
        require written < 3
        written += 1
        send Note(written) to peer
    on Note(n)
        latest := max(latest, n)
invariant Written: forall c: Clerk. exists d: Clerk. latest[c] <= written[d]
terminal: true
instance two: Clerk = 2, fault duplication <= 1, fault loss <= 1
