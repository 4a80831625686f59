protocol forgot_round

sort Node, Value, Round
quorum Quorum(q) of Node where 2 * len(q) > len(Node)

var voted: map Node -> map Round -> map Value -> bool = {n: {r: {v: false for v in Value} for r in Round} for n in Node}
var decided: set[Value] = {}

action Vote(n: Node, r: Round, v: Value)
    require forall s: Round, w: Value. voted[n][s][w] implies w == v
    voted[n][r][v] := true

action Decide(r: Round, v: Value, q: Quorum)
    require forall n in q. voted[n][r][v]
    decided += {v}

invariant Safe: forall a, b in decided. a == b

instance small: Node = 3, Value = 2, Round = 2
