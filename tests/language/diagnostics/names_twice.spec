protocol t
protocol u  #!
sort A, B, A  #!
param A: int  #!
enum Kind = one, two, one  #!
enum Other = two, three  #!
record R(a: A, b: B, a: A)  #!
record Kind(a: A)  #!
message M(a: A, a: A)  #!
message M(b: B)  #!
message R(b: B)  #!
var x: bool = false
var x: Kind = one  #!
def x(a: A) = true  #!
def f(a: A, a: B) = true  #!
network set
network bag capacity 3  #!
action Go
    x := not x
action Go  #!
    x := true
invariant I: x
lemma I: f(A, B)  #!
terminal: x
terminal: not x  #!
instance i: A = 1, B = 1
instance i: A = 2, B = 1  #!
