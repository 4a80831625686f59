protocol t
sort A
on Tick  #!
    pass
require len(A) > 2  #!
process A
    var n: bool = false
    invariant Never: not n  #!
    require n  #!
    action Go
        n := not n
