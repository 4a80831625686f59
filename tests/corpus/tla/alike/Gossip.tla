---- MODULE Gossip ----
\* G-counter CRDT, refines a counter
EXTENDS Naturals, FiniteSets
CONSTANTS Site, Max
VARIABLE c
RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})
Init == c = [s \in Site |-> [t \in Site |-> 0]]
Inc(s) == c[s][s] < Max /\ c' = [c EXCEPT ![s][s] = @ + 1]
Merge(s, t) == c' = [c EXCEPT ![t] = [u \in Site |-> IF c[s][u] > c[t][u] THEN c[s][u] ELSE c[t][u]]]
Next == \E s \in Site : Inc(s) \/ \E t \in Site : Merge(s, t)
Spec == Init /\ [][Next]_c /\ \A s, t \in Site : WF_c(Merge(s, t))
Abs == INSTANCE Counter WITH n <- Sum([s \in Site |-> c[s][s]], Site)
Refines == Abs!Spec
Converge == <>[](\A s, t \in Site : c[s] = c[t])
====
