---- MODULE Causal ----
EXTENDS Naturals
CONSTANT P
VARIABLES net, got, vc
Init == net = {} /\ got = [p \in P |-> {}] /\ vc = [p \in P |-> [q \in P |-> 0]]
Send(p) == /\ vc[p][p] = 0 /\ vc' = [vc EXCEPT ![p][p] = 1]
           /\ net' = net \cup {[from |-> p, ts |-> 1]} /\ UNCHANGED got
Recv(p) == \E m \in net : /\ m.from # p /\ got' = [got EXCEPT ![p] = @ \cup {m}]
                          /\ vc' = [vc EXCEPT ![p][m.from] = m.ts] /\ UNCHANGED net
Next == \E p \in P : Send(p) \/ Recv(p)
Inv == \A p \in P : got[p] = {}
====
