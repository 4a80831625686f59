---- MODULE Colours ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N
VARIABLE col
Ok(f) == \A i \in 1..N : f[i] # f[(i % N) + 1]
Init == col = CHOOSE f \in [1..N -> {"r", "g", "b"}] : Ok(f)
Next == \E i \in 1..N, c \in {"r", "g", "b"} : col' = [col EXCEPT ![i] = c] /\ Ok(col')
Spec == Init /\ [][Next]_col
Proper == [][Ok(col')]_col
Exists == \E f \in [1..N -> {"r", "g", "b"}] : Ok(f) /\ \A i \in 1..N : f[i] # col[i]
====
