protocol t
sort Node, Value
param k: int
param small: 0..3
param flag: bool
param d: int = 3
enum Status = idle, working
param start: Status
param wrong: bool = 3  #!
var n: 0..9 = 0
action Go(a: Node, v: Value)
    require flag and wrong and start == idle and a != none and v != none and small < d
    n := k
instance good: Node = 3, Value = {v1, v2}, k = 2 * d, small = 3, flag = true, start = idle
instance open: Node = 3, k = 2, small = 0, flag = true, start = idle  #!
instance more: Node = 3, k = 2, flag = true  #!
instance bad: Node = 0, Value = {}, k = true, small = 4, flag = 1, start = 2  #!
instance names: Nodes = 3, Node = 3, Node = 4, Value = {v1, v1, 3}, k = n, small = 2, flag = idle, start = working  #!
instance sets: Node = true, Value = -1, k = {1, 2}, small = -1, flag = maybe, start = done  #!
invariant I: n < 9
