----------------------------- MODULE SetNetwork -----------------------------
(* `network set`: all messages that were ever sent.  Receiving leaves a     *)
(* message there, and one without an addressee is for everybody.            *)
EXTENDS Naturals, FiniteSets
CONSTANTS Capacity, Nobody

KeepsMessages == TRUE
NoMessages(processes) == {}
Unsigned(sender) == Nobody    \* the sender of a message whose handlers do not ask for it

Send(net, m) == net \cup {m}
Broadcast(net, m, receivers) == Send(net, [m EXCEPT !.to = Nobody])
Receivable(net, p) == {m \in net : m.to \in {p, Nobody}}
Receive(net, m) == net
Overfull(net) == Cardinality(net) > Capacity

\* This network needs no faults to lose and duplicate.
Losses(net) == {}
Duplications(net) == {}
=============================================================================
