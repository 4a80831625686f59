---- MODULE Inboxes ----
\* A primary answers before its backups have the write. Each node has a queue of messages.
EXTENDS Naturals, Sequences
CONSTANTS Backup, primary
VARIABLES inbox, version, answered
Node == Backup \cup {primary}
Init == inbox = [n \in Node |-> <<>>] /\ version = [n \in Node |-> 0] /\ answered = FALSE
Put == /\ version[primary] = 0 /\ version' = [version EXCEPT ![primary] = 1]
       /\ inbox' = [n \in Node |-> IF n = primary THEN inbox[n]
                                   ELSE Append(inbox[n], [type |-> "Copy", src |-> primary])]
       /\ UNCHANGED answered
Copy(b) == /\ inbox[b] # <<>> /\ version' = [version EXCEPT ![b] = 1]
           /\ inbox' = [inbox EXCEPT ![b] = Tail(@), ![primary] = Append(@, [type |-> "Ack", src |-> b])]
           /\ UNCHANGED answered
Answer == /\ inbox[primary] # <<>> /\ answered' = TRUE
          /\ inbox' = [inbox EXCEPT ![primary] = Tail(@)] /\ UNCHANGED version
Next == Put \/ Answer \/ \E b \in Backup : Copy(b)
Replicated == answered => \A b \in Backup : version[b] = 1
====
