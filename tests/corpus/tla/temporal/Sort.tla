---- MODULE Sort ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLE a
Init == a \in {f \in [1..N -> 1..N] : \A i, j \in 1..N : i # j => f[i] # f[j]}
Next == \E i \in 1..(N-1) : a[i] > a[i+1] /\ a' = [a EXCEPT ![i] = a[i+1], ![i+1] = a[i]]
Spec == Init /\ [][Next]_a /\ WF_a(Next)
Sorted == <>[](a = [i \in 1..N |-> i])
====
