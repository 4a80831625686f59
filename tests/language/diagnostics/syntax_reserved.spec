protocol t
sort A
enum Kind = first, if, last  #!
param for: int  #!
record R(sent: bool, value: Kind)  #!
var x: Kind = first
def pass(a: A) = true  #!
action Go(in: A)  #!
    let not = last  #!
    x := last
invariant Somewhere: forall and: A. true  #!
