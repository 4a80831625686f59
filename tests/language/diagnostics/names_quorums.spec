protocol t
sort Node, Other
type Status = set[Node]
quorum Q of Nod  #!
quorum R of Status  #!
quorum S(q) of Node where (q, q)  #!
quorum T(q) of Node  #!
quorum U of Node where true  #!
quorum V of Node meets W, Y  #!
quorum Y(q) of Other where len(q) >= 1
quorum Z(q) of Node where some(q)  #!
def f(q: V) = len(q) > 1  #!
var x: V = {}  #!
action Go(q: S)
    require f(q)
    x := q
