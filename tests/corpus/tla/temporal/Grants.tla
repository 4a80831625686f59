---- MODULE Grants ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS U, R
VARIABLES has, want
vars == <<has, want>>
Init == has = [u \in U |-> {}] /\ want = [u \in U |-> {}]
Ask(u) == want[u] = {} /\ \E S \in SUBSET R : Cardinality(S) \in 1..2 /\ want' = [want EXCEPT ![u] = S] /\ UNCHANGED has
Give == \E g \in [U -> SUBSET R] : (\A u \in U : g[u] = want[u] \/ g[u] = has[u]) /\ (\A u, v \in U : u # v => g[u] \cap g[v] = {}) /\ g # has /\ has' = g /\ UNCHANGED want
Free(u) == has[u] # {} /\ has' = [has EXCEPT ![u] = {}] /\ want' = [want EXCEPT ![u] = {}]
Next == Give \/ \E u \in U : Ask(u) \/ Free(u)
Spec == Init /\ [][Next]_vars /\ WF_vars(Give) /\ \A u \in U : WF_vars(Free(u))
Some == (\E u \in U : want[u] # {}) ~> (\E u \in U : has[u] # {})
====
