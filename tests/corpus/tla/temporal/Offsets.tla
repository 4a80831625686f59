---- MODULE Offsets ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS G, Start
VARIABLES off
Init == off = <<>>
Join(g) == g \notin DOMAIN off /\ off' = off @@ (g :> Start - 1)
Read(g) == g \in DOMAIN off /\ off[g] < 3 /\ off' = [off EXCEPT ![g] = @ + 1]
Next == \E g \in G : Join(g) \/ Read(g)
Spec == Init /\ [][Next]_off /\ WF_off(Next)
Valid == \A g \in DOMAIN off : off[g] >= 0
CatchUp == \A g \in G : <>(g \in DOMAIN off /\ off[g] = 3)
====
