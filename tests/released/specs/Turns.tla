---- MODULE Turns ----
EXTENDS FiniteSets, Naturals, Sequences
CONSTANTS Client, Careful
VARIABLES phase, queue

vars == <<phase, queue>>
Holders == {c \in Client : phase[c] = "holding"}
Init == phase = [c \in Client |-> "idle"] /\ queue = <<>>

Ask(c) == /\ phase[c] = "idle"
          /\ phase' = [phase EXCEPT ![c] = "waiting"]
          /\ queue' = Append(queue, c)

Take(c) == /\ queue # <<>> /\ Head(queue) = c
           /\ Careful => Holders = {}
           /\ phase' = [phase EXCEPT ![c] = "holding"]
           /\ queue' = Tail(queue)

Release(c) == /\ phase[c] = "holding"
              /\ phase' = [phase EXCEPT ![c] = "idle"]
              /\ UNCHANGED queue

Next == \E c \in Client : Ask(c) \/ Take(c) \/ Release(c)
Spec == Init /\ [][Next]_vars /\ \A c \in Client : WF_vars(Take(c)) /\ WF_vars(Release(c))

Safe == Cardinality(Holders) <= 1
Served == \A c \in Client : phase[c] = "waiting" ~> phase[c] = "holding"
====
