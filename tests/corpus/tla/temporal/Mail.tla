---- MODULE Mail ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS Client, Dedup, Max
VARIABLES outbox, inbox, state, applied, tries
vars == <<outbox, inbox, state, applied, tries>>
Init == outbox = [c \in Client |-> <<>>] /\ inbox = <<>> /\ state = [c \in Client |-> "new"] /\ applied = [c \in Client |-> 0] /\ tries = [c \in Client |-> 0]
Send(c) == state[c] = "new" /\ tries[c] < Max /\ tries' = [tries EXCEPT ![c] = @ + 1] /\ outbox' = [outbox EXCEPT ![c] = Append(@, [type |-> "pay", from |-> c])] /\ UNCHANGED <<inbox, state, applied>>
Flush(c) == outbox[c] # <<>> /\ inbox' = inbox \o outbox[c] /\ outbox' = [outbox EXCEPT ![c] = <<>>] /\ UNCHANGED <<state, applied, tries>>
Serve == inbox # <<>> /\ LET c == Head(inbox).from IN inbox' = Tail(inbox) /\ applied' = [applied EXCEPT ![c] = IF Dedup THEN 1 ELSE @ + 1] /\ UNCHANGED <<outbox, state, tries>>
Notice(c) == state[c] = "new" /\ applied[c] > 0 /\ state' = [state EXCEPT ![c] = "done"] /\ UNCHANGED <<outbox, inbox, applied, tries>>
Next == Serve \/ \E c \in Client : Send(c) \/ Flush(c) \/ Notice(c)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Once == \A c \in Client : applied[c] <= 1
Done == \A c \in Client : <>(state[c] = "done")
====
