---- MODULE Register ----
EXTENDS Integers, Sequences
CONSTANTS R, Q, Max
ASSUME Q \subseteq SUBSET R /\ \A x, y \in Q : x \cap y # {}
VARIABLES ver, cur, acks, stable, stale
Init == ver = [r \in R |-> 0] /\ cur = 0 /\ acks = {} /\ stable = 0 /\ stale = FALSE
Begin ==
    /\ cur < Max /\ cur' = cur + 1 /\ acks' = {}
    /\ UNCHANGED <<ver, stable, stale>>
Put(r) ==
    /\ ver' = [ver EXCEPT ![r] = cur] /\ acks' = acks \cup {r}
    /\ UNCHANGED <<cur, stable, stale>>
Commit ==
    /\ \E q \in Q : q \subseteq acks
    /\ stable' = cur
    /\ UNCHANGED <<ver, cur, acks, stale>>
Read(q) ==
    /\ stale' = \A r \in q : ver[r] < stable
    /\ UNCHANGED <<ver, cur, acks, stable>>
Next == Begin \/ Commit \/ (\E r \in R : Put(r)) \/ \E q \in Q : Read(q)
Safe == ~stale
====
