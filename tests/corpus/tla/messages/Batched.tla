---- MODULE Batched ----
\* A server queues what it wants to send, and hands the queue to the network after a flush.
EXTENDS Naturals
CONSTANT Server
VARIABLES term, flushed, pending, wire
Init == /\ term = [s \in Server |-> 0] /\ flushed = [s \in Server |-> 0]
        /\ pending = {} /\ wire = {}
Campaign(s) == \E peer \in Server \ {s} :
    /\ \A t \in Server : term[t] = 0
    /\ term' = [term EXCEPT ![s] = 1]
    /\ pending' = pending \cup {[kind |-> "Vote?", from |-> s, to |-> peer]}
    /\ UNCHANGED <<flushed, wire>>
Flush(s) == LET own == {m \in pending : m.from = s} IN
    /\ own # {} /\ pending' = pending \ own /\ wire' = wire \cup own
    /\ flushed' = [flushed EXCEPT ![s] = term[s]] /\ UNCHANGED term
Grant(s) == \E m \in wire :
    /\ m.to = s /\ m.kind = "Vote?" /\ wire' = wire \ {m}
    /\ term' = [term EXCEPT ![s] = 1]
    /\ pending' = pending \cup {[kind |-> "Vote!", from |-> s, to |-> m.from]}
    /\ UNCHANGED flushed
Next == \E s \in Server : Campaign(s) \/ Flush(s) \/ Grant(s)
NoVote == \A m \in wire : m.kind # "Vote!"
====
