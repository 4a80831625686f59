---- MODULE Grid ----
\* Each of N counters goes 0 → Top, so there are (Top + 1)^N states.
EXTENDS Naturals
CONSTANTS N, Top
VARIABLE at
RECURSIVE Sum(_)
Sum(i) == IF i = 0 THEN 0 ELSE at[i] + Sum(i - 1)
Init == at = [i \in 1..N |-> 0]
Next == \E i \in 1..N : at[i] < Top /\ at' = [at EXCEPT ![i] = @ + 1]
Spec == Init /\ [][Next]_at /\ WF_at(Next)
Bounded == Sum(N) <= N * Top
Unfinished == Sum(N) < N * Top
Finishes == <>~Unfinished
====
