---- MODULE Loop ----
CONSTANT P
VARIABLES net, st
Init == net = {} /\ st = [p \in P |-> 0]
Ask(p) == st[p] = 0 /\ st' = [st EXCEPT ![p] = 1] /\ net' = net \cup {[to |-> q, cand |-> p] : q \in P}
Vote(p) == \E m \in net : m.to = p /\ net' = net \ {m} /\ st' = [st EXCEPT ![p] = 2]
Next == \E p \in P : Ask(p) \/ Vote(p)
Inv == \E p \in P : st[p] # 2
====
