---- MODULE Journal ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLES log, cut
vars == <<log, cut>>
Logs == {s \in UNION {[1..n -> 1..4] : n \in 0..N} : \A i \in 1..(Len(s)-1) : s[i] <= s[i+1]}
Init == log \in Logs /\ cut = FALSE
Next == log # <<>> /\ log' = Tail(log) /\ cut' = TRUE
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Ordered == log \in Logs
Empties == <>(log = <<>>)
====
