---- MODULE Batch ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N, K
VARIABLES todo, batch
vars == <<todo, batch>>
Init == todo = 1..N /\ batch = {}
Pick == batch = {} /\ \E B \in {S \in SUBSET todo : S # {} /\ Cardinality(S) <= K} : batch' = B /\ UNCHANGED todo
Commit == batch # {} /\ todo' = todo \ batch /\ batch' = {}
Abort == batch # {} /\ batch' = {} /\ UNCHANGED todo
Next == Pick \/ Commit \/ Abort \/ (todo = {} /\ UNCHANGED vars)
Strong == Init /\ [][Next]_vars /\ WF_vars(Pick) /\ SF_vars(Commit)
Weak == Init /\ [][Next]_vars /\ WF_vars(Pick) /\ WF_vars(Commit)
Done == <>(todo = {})
====
