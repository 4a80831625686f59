---- MODULE Fates ----
\* Each write has a count of copies in the network, which is -1 if it was dropped at once.
EXTENDS Integers, TLC
CONSTANTS Bookie, client
VARIABLES copies, stored
Write(b) == [kind |-> "Write", from |-> client, to |-> b]
Init == copies = <<>> /\ stored = [b \in Bookie |-> FALSE]
Send(b, n) == /\ Write(b) \notin DOMAIN copies
              /\ n = -1 => \E other \in Bookie : stored[other]
              /\ copies' = copies @@ (Write(b) :> n) /\ UNCHANGED stored
Store(b) == /\ Write(b) \in DOMAIN copies /\ copies[Write(b)] = 1
            /\ copies' = [copies EXCEPT ![Write(b)] = 0]
            /\ stored' = [stored EXCEPT ![b] = TRUE]
Next == \E b \in Bookie : Send(b, 1) \/ Send(b, -1) \/ Store(b)
NoneDropped == \A m \in DOMAIN copies : copies[m] >= 0
====
