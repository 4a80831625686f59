protocol t
sort Node
type None_ = 3..0  #!
var q: seq[Node, 0] = []  #!
var b: bag[Node, 1 - 2] = {}  #!
message M capacity 0  #!
action Go
    pass
