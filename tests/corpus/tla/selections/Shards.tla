---- MODULE Shards ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS S, N, Cap
VARIABLES own, up
vars == <<own, up>>
Load(f, n) == Cardinality({s \in S : f[s] = n})
Init == up \in {u \in SUBSET N : Cardinality(u) >= 2} /\ own \in {f \in [S -> up] : \A n \in up : Load(f, n) <= Cap}
Fail(n) == n \in up /\ Cardinality(up) > 2 /\ up' = up \ {n} /\ UNCHANGED own
Fix == /\ \E s \in S : own[s] \notin up
       /\ \E f \in [S -> up] : /\ \A s \in S : own[s] \in up => f[s] = own[s]
                               /\ \A n \in up : Load(f, n) <= Cap
                               /\ own' = f
       /\ UNCHANGED up
Pick == (\E s \in S : own[s] \notin up) /\ own' = (CHOOSE f \in [S -> up] : \A n \in up : Load(f, n) <= Cap) /\ UNCHANGED up
Next == Fix \/ \E n \in N : Fail(n)
Spec == Init /\ [][Next]_vars /\ WF_vars(Fix)
Spec2 == Init /\ [][Pick \/ \E n \in N : Fail(n)]_vars /\ WF_vars(Pick)
Inv == \A n \in N : Load(own, n) <= Cap
Served == <>[](\A s \in S : own[s] \in up)
====
