protocol t
sort A
var s: set[A] = {}
action Go
    require forall a. a in s  #!
    s := {}
invariant Some: exists a, b. a != b  #!
