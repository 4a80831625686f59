---- MODULE Batch ----
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS K, L
VARIABLES applied, allowed
Key == 1..K
BSeq(S, n) == UNION {[1..m -> S] : m \in 0..n}
Init == applied = {} /\ allowed = {1, 2}
Submit == \E b \in {s \in BSeq(Key, L) : \A i \in DOMAIN s : s[i] \in allowed} : applied' = applied \cup {b[i] : i \in DOMAIN b} /\ UNCHANGED allowed
Rotate == \E k \in Key \ allowed, o \in allowed : allowed' = (allowed \ {o}) \cup {k} /\ UNCHANGED applied
Next == Submit \/ Rotate
NotAll == applied # Key
====
