---- MODULE Vote ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS Node, Q
VARIABLES voted, role, msgs
vars == <<voted, role, msgs>>
Init == voted = [n \in Node |-> {}] /\ role = [n \in Node |-> "follower"] /\ msgs = {}
Stand(n) == voted[n] = {} /\ voted' = [voted EXCEPT ![n] = {n}] /\ role' = [role EXCEPT ![n] = "candidate"] /\ msgs' = msgs \cup {[type |-> "ask", src |-> n, dst |-> m] : m \in Node \ {n}}
Grant(n) == \E m \in msgs : m.type = "ask" /\ m.dst = n /\ voted[n] = {} /\ voted' = [voted EXCEPT ![n] = {m.src}] /\ msgs' = msgs \cup {[type |-> "yes", src |-> n, dst |-> m.src]} /\ UNCHANGED role
Win(n) == role[n] = "candidate" /\ (\E S \in {T \in SUBSET Node : n \in T /\ Cardinality(T) = Q} : \A v \in S \ {n} : [type |-> "yes", src |-> v, dst |-> n] \in msgs) /\ role' = [role EXCEPT ![n] = "leader"] /\ UNCHANGED <<voted, msgs>>
Next == \E n \in Node : Stand(n) \/ Grant(n) \/ Win(n)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
One == Cardinality({n \in Node : role[n] = "leader"}) <= 1
AllVote == <>[](\A n \in Node : voted[n] # {})
====
