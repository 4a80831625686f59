protocol t
sort A
var s: set[A] = {}
action Go
    s := A
invariant Colon: forall a: A: a in s  #!
invariant Comma: exists a: A, a in s  #!
invariant Bracket: forall a: A (a in s)  #!
