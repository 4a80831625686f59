---- MODULE Color ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N, K
VARIABLE col
P == 1..N
Nb(p) == {q \in P : (q % N) + 1 = p \/ (p % N) + 1 = q}
Good(f) == \A p \in P : \A q \in Nb(p) : f[p] # f[q]
Init == col \in {f \in [P -> 1..K] : f[1] = 1 /\ \E p \in P : \E q \in Nb(p) : f[p] = f[q]}
Fix(p) == (\E q \in Nb(p) : col[q] = col[p]) /\ col' = [col EXCEPT ![p] = CHOOSE c \in 1..K : \A q \in Nb(p) : col[q] # c]
Spec == Init /\ [][\E p \in P : Fix(p)]_col /\ \A p \in P : WF_col(Fix(p))
Ends == <>[]Good(col)
Can == \E f \in [P -> 1..K] : f[1] = col[1] /\ Good(f)
====
