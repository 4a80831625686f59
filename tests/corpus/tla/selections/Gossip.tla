---- MODULE Gossip ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLES edges, knows
vars == <<edges, knows>>
P == 1..N
Pairs == {e \in SUBSET P : Cardinality(e) = 2}
Conn(E) == \A C \in SUBSET P : (C # {} /\ C # P) => \E e \in E : Cardinality(e \cap C) = 1
Init == edges \in {E \in SUBSET Pairs : Cardinality(E) = N-1 /\ Conn(E)} /\ knows \in {k \in SUBSET P : Cardinality(k) = 1}
Tell(a, b) == {a, b} \in edges /\ a \in knows /\ knows' = knows \cup {b} /\ UNCHANGED edges
Next == \E a, b \in P : Tell(a, b)
Spec == Init /\ [][Next]_vars /\ \A a, b \in P : WF_vars(Tell(a, b))
All == <>[](knows = P)
====
