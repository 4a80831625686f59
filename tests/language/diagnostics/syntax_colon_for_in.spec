protocol t
sort A
var s: set[A] = {}
action Go
    choose a: A  #!
    for b: A  #!
        s += {b}
    s += {c for c: A}  #!
