---- MODULE Gossip ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLES links, knows
vars == <<links, knows>>
Node == 1..N
Init == links \in {E \in SUBSET (Node \X Node) : (\A e \in E : e[1] < e[2]) /\ \A n \in Node \ {1} : \E m \in Node : <<m, n>> \in E} /\ knows = {1}
Tell(e) == e[1] \in knows /\ knows' = knows \cup {e[2]} /\ UNCHANGED links
Next == \E e \in links : Tell(e)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Spreads == <>(knows = Node)
====
