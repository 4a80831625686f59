protocol t
sort Node
type Index = 0..9
message M(n: node)  #!
message Commit
record R(i: Indx, m: M)  #!
enum Kind = one, two
var x: Kinds = one  #!
var y: one = one  #!
def f(n: Commit) = true  #!
var z: set[Nod] = {}  #!
action Go
    pass
