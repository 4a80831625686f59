---- MODULE Shards ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS Shard, Node, Cap
VARIABLES owner, target, up
vars == <<owner, target, up>>
Load(f, n) == Cardinality({s \in Shard : f[s] = n})
Plans(U) == {f \in [Shard -> Node] : (\A s \in Shard : f[s] \in U) /\ \A n \in Node : Load(f, n) <= Cap}
Init == up = Node /\ owner = (CHOOSE f \in Plans(Node) : TRUE) /\ target = owner
Fail(n) == up = Node /\ up' = up \ {n} /\ UNCHANGED <<owner, target>>
Plan == (\E s \in Shard : target[s] \notin up) /\ target' \in Plans(up) /\ UNCHANGED <<owner, up>>
Move(s) == owner[s] # target[s] /\ owner' = [owner EXCEPT ![s] = target[s]] /\ UNCHANGED <<target, up>>
Next == Plan \/ (\E n \in Node : Fail(n)) \/ \E s \in Shard : Move(s)
Spec == Init /\ [][Next]_vars /\ WF_vars(Plan) /\ \A s \in Shard : WF_vars(Move(s))
Served == <>[](\A s \in Shard : owner[s] \in up)
====
