---- MODULE Mail ----
EXTENDS FiniteSets, Naturals, Sequences, TLC
CONSTANT Node
VARIABLES sent, inbox, steps

Init == sent = {} /\ inbox = [n \in Node |-> <<>>] /\ steps = 0
Send(n, k) == /\ Cardinality(sent) < 2
              /\ sent' = sent \cup {[to |-> n, text |-> ToString(k), size |-> 2000000000 + k]}
              /\ UNCHANGED inbox
Receive(m) == /\ inbox[m.to] = <<>>
              /\ inbox' = [inbox EXCEPT ![m.to] = Append(@, m)]
              /\ sent' = sent \ {m}
Next == /\ (\E n \in Node, k \in 1..2 : Send(n, k)) \/ (\E m \in sent : Receive(m))
        /\ steps' = (steps + 1) % 2

Swaps == Permutations(Node)
Visible == <<sent, inbox>>
Delivered == \A n \in Node : \A i \in DOMAIN inbox[n] : inbox[n][i].to = n
====
