---- MODULE Queens ----
EXTENDS Integers, FiniteSets, Sequences, TLC
VARIABLE q
P == 1..6
Ok(f) == \A i, j \in P : i < j => f[i] # f[j] /\ f[i] - f[j] # j - i /\ f[j] - f[i] # j - i
Init == q = CHOOSE f \in [P -> P] : Ok(f)
Next == \E f \in [P -> P] : f[1] > q[1] /\ Ok(f) /\ q' = f
Spec == Init /\ [][Next]_q /\ WF_q(Next)
Last == <>[](q[1] = 5)
====
