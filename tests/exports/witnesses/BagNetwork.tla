----------------------------- MODULE BagNetwork -----------------------------
(* `network bag`: each copy of a message is received once, in any order.    *)
EXTENDS Naturals, Bags
CONSTANTS Capacity, Nobody

KeepsMessages == FALSE
NoMessages(processes) == EmptyBag
Unsigned(sender) == Nobody    \* the sender of a message whose handlers do not ask for it

Send(net, m) == net (+) SetToBag({m})
Broadcast(net, m, receivers) == net (+) SetToBag({[m EXCEPT !.to = r] : r \in receivers})
Receivable(net, p) == {m \in BagToSet(net) : m.to = p}
Receive(net, m) == net (-) SetToBag({m})
Overfull(net) == BagCardinality(net) > Capacity

Losses(net) == {[message |-> m, after |-> Receive(net, m)] : m \in BagToSet(net)}
Duplications(net) == {[message |-> m, after |-> Send(net, m)] : m \in BagToSet(net)}
=============================================================================
