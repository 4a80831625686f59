---- MODULE Cover ----
EXTENDS Integers, FiniteSets, Sequences, TLC
VARIABLE s
U == 1..13
Dom(c) == \A x \in U : x \in c \/ x+1 \in c \/ x-1 \in c
Init == s \in {c \in SUBSET U : 1 \notin c /\ Dom(c) /\ ~\E x \in c : x+1 \in c /\ x+2 \in c}
Next == s' \in {c \in SUBSET s : c # s /\ Dom(c)}
Spec == Init /\ [][Next]_s /\ WF_s(Next)
Min == <>[](\A c \in SUBSET s : Dom(c) => c = s)
====
