---- MODULE Semaphores ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS N
ASSUME N \in Nat /\ N > 0
VARIABLES empty, p, items, full, c
Init == empty = N /\ full = 0 /\ items = 0 /\ p = "wait" /\ c = "wait"
P1 == p = "wait" /\ empty > 0 /\ empty' = empty-1 /\ p' = "put" /\ UNCHANGED <<items, full, c>>
P2 == p = "put" /\ items' = items+1 /\ p' = "signal" /\ UNCHANGED <<empty, full, c>>
P3 == p = "signal" /\ full' = full+1 /\ p' = "wait" /\ UNCHANGED <<empty, items, c>>
C1 == c = "wait" /\ full > 0 /\ full' = full-1 /\ c' = "get" /\ UNCHANGED <<empty, p, items>>
C2 == c = "get" /\ items' = items-1 /\ c' = "signal" /\ UNCHANGED <<empty, p, full>>
C3 == c = "signal" /\ empty' = empty+1 /\ c' = "wait" /\ UNCHANGED <<p, items, full>>
Safe == items >= 0 /\ items <= N
Next == P1 \/ P2 \/ P3 \/ C1 \/ C2 \/ C3
====
