---- MODULE Quorum ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N, W, R, V
VARIABLES ver, acked, seen
vars == <<ver, acked, seen>>
Init == ver = [n \in N |-> 0] /\ acked = 0 /\ seen = 0
Write == acked < V /\ \E Q \in SUBSET N : Cardinality(Q) >= W /\ ver' = [n \in N |-> IF n \in Q THEN acked+1 ELSE ver[n]] /\ acked' = acked+1 /\ seen' = -1
Read == \E Q \in {q \in SUBSET N : Cardinality(q) = R} : seen' = ver[CHOOSE n \in Q : \A m \in Q : ver[m] <= ver[n]] /\ UNCHANGED <<ver, acked>>
Repair(a, b) == ver[a] > ver[b] /\ ver' = [ver EXCEPT ![b] = ver[a]] /\ UNCHANGED <<acked, seen>>
Next == Write \/ Read \/ \E a, b \in N : Repair(a, b)
Spec == Init /\ [][Next]_vars /\ WF_vars(\E a, b \in N : Repair(a, b))
Fresh == seen \in {-1, acked}
Conv == <>[](\E v \in 0..V : ver \in [N -> {v}])
Sym == Permutations(N)
====
