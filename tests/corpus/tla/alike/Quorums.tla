---- MODULE Quorums ----
EXTENDS Naturals, FiniteSets
CONSTANT N
VARIABLES up, grp
Node == 1..N
Init == up = Node /\ grp = {1,2,3}
Fail(n) == n <= 5 /\ Cardinality(up) > N - 2 /\ up' = up \ {n} /\ UNCHANGED grp
Heal == up' = Node /\ UNCHANGED grp
Regroup == ~(grp \subseteq up) /\ grp' \in {s \in SUBSET Node : (\A e \in s : e \in up /\ e <= 7) /\ Cardinality(s) = 3} /\ UNCHANGED up
Next == Heal \/ Regroup \/ \E n \in Node : Fail(n)
Avail == \E s \in SUBSET Node : (\A e \in s : e \in up \cap grp) /\ s # {}
====
