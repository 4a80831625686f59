---- MODULE Dag ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLES deps, done
vars == <<deps, done>>
J == 1..N
Init == deps \in {d \in [J -> SUBSET J] : \A j \in J : \A k \in d[j] : k < j} /\ done = {}
Next == \E B \in SUBSET (J \ done) : B # {} /\ (\A j \in B : deps[j] \subseteq done) /\ done' = done \cup B /\ UNCHANGED deps
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Inv == \A j \in done : deps[j] \subseteq done
Ends == <>(done = J)
Grows == [][done \subseteq done']_vars
====
