protocol stored_quorums
    "A decision keeps the quorum that has made it."
sort Node, Value
quorum Quorum of Node
var vote: set[(Node, Value)] = {}
var decide: set[(set[Node], Value)] = {}
var decision: set[Value] = {}
action Cast(n: Node, v: Value)
    require forall w: Value. (n, w) not in vote
    vote += {(n, v)}
action Collect(q: Quorum, v: Value)
    require forall n in q. (n, v) in vote
    decide += {(q, v)}
action Learn(q: Quorum, v: Value)
    require (q, v) in decide
    decision += {v}
invariant Agree: forall v, w in decision. v == w
instance three: Node = 3, Value = 2
