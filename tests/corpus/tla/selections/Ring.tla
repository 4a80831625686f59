---- MODULE Ring ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N, K
VARIABLE x
P == 0..N-1
Tok(i) == IF i = 0 THEN x[0] = x[N-1] ELSE x[i] # x[i-1]
Init == x \in [P -> 0..K-1]
Move(i) == Tok(i) /\ x' = [x EXCEPT ![i] = IF i = 0 THEN (@+1) % K ELSE x[i-1]]
Next == \E i \in P : Move(i)
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Stable == <>[](Cardinality({i \in P : Tok(i)}) = 1)
Turn == \A i \in P : []<>Tok(i)
====
