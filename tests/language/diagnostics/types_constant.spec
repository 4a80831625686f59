protocol t
sort Node
enum Status = idle, working
param k: int
param flag: bool
param set_: set[Node]  #!
var n: 0..9 = 0
type A = 0..n  #!
type B = 0..Node  #!
type C = 0..len(Node)
type D = 0..flag  #!
type E = 0..kk  #!
type F = 0..idle  #!
type G = 0..f(3)  #!
var q: seq[Node, n] = []  #!
var r: 0..3 = n
def f(x: int) = x + n
def pure(x: int) = x + k
var s: 0..9 = f(2)
var u: 0..9 = pure(2)
message M capacity n  #!
assume n < k  #!
assume f(2) < pure(3)  #!
assume sent M  #!
action Go
    n := k
