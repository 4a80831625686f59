---- MODULE Idle ----
\* The keys are alike, but only six states have one.
EXTENDS Strings
CONSTANT Key
VARIABLE key
Start == Init /\ key = None
Lock == msgs = {} /\ key' \in Key /\ UNCHANGED vars
Step == key = None /\ (Lock \/ (Short /\ UNCHANGED key))
Positive == \A a \in Acceptor : maxVal[a] # None => maxVal[a] > 0
====
