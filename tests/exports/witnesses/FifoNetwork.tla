---------------------------- MODULE FifoNetwork -----------------------------
(* `network fifo`: a channel for each pair <<sender, receiver>>.            *)
EXTENDS Naturals, Sequences
CONSTANTS Capacity, Nobody

KeepsMessages == FALSE
NoMessages(processes) == [c \in processes \X processes |-> <<>>]
Unsigned(sender) == sender    \* a channel always tells the sender

Send(net, m) == [net EXCEPT ![<<m.from, m.to>>] = Append(@, m)]
Broadcast(net, m, receivers) ==
    [c \in DOMAIN net |->
        IF c[1] = m.from /\ c[2] \in receivers THEN Append(net[c], [m EXCEPT !.to = c[2]]) ELSE net[c]]
Receivable(net, p) == {Head(net[c]) : c \in {d \in DOMAIN net : d[2] = p /\ net[d] # <<>>}}
Receive(net, m) == [net EXCEPT ![<<m.from, m.to>>] = Tail(@)]
Overfull(net) == \E c \in DOMAIN net : Len(net[c]) > Capacity

\* For each message in a channel: the network in which `copies(m)` stands in its place.
Replacements(net, copies(_)) ==
    UNION {{[message |-> net[c][i],
             position |-> i,
             after |-> [net EXCEPT ![c] = SubSeq(@, 1, i - 1) \o copies(@[i]) \o SubSeq(@, i + 1, Len(@))]]
            : i \in 1..Len(net[c])} : c \in DOMAIN net}
Losses(net) == Replacements(net, LAMBDA m : <<>>)
Duplications(net) == Replacements(net, LAMBDA m : <<m, m>>)
=============================================================================
