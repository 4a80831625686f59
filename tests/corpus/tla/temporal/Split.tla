---- MODULE Split ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N, Total
VARIABLE share
RECURSIVE Sum(_, _)
Sum(f, n) == IF n = 0 THEN 0 ELSE f[n] + Sum(f, n - 1)
Splits == {f \in [1..N -> 0..Total] : Sum(f, N) = Total}
Init == share \in Splits
Next == \E i, j \in 1..N : share[i] > share[j] + 1 /\ share' = [share EXCEPT ![i] = @ - 1, ![j] = @ + 1]
Spec == Init /\ [][Next]_share /\ WF_share(Next)
Kept == share \in Splits
Even == <>[](\A i, j \in 1..N : share[i] - share[j] <= 1)
====
