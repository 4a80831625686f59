---- MODULE Ring ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N, K
VARIABLE x
Has(i) == IF i = 0 THEN x[0] = x[N-1] ELSE x[i] # x[i-1]
Init == x \in {f \in [0..(N-1) -> 0..(K-1)] : f[0] = 0}
Step(i) == Has(i) /\ x' = [x EXCEPT ![i] = IF i = 0 THEN (@ + 1) % K ELSE x[i-1]]
Next == \E i \in 0..(N-1) : Step(i)
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Stable == <>[](Cardinality({i \in 0..(N-1) : Has(i)}) = 1)
====
