---- MODULE Acl ----
EXTENDS Naturals, FiniteSets
CONSTANTS User, Perm
VARIABLES g, policy
Policies == [User -> SUBSET Perm]
Init == g = [u \in User |-> {}] /\ policy \in {p \in Policies : \A u \in User : Cardinality(p[u]) = 1}
Grant(u) == \E s \in SUBSET Perm : s \subseteq policy[u] /\ g' = [g EXCEPT ![u] = s] /\ UNCHANGED policy
Next == \E u \in User : Grant(u)
TypeOK == g \in Policies /\ policy \in Policies
NoCoalition == \A team \in SUBSET User : Cardinality(team) < 3 => UNION {g[u] : u \in team} # Perm
====
