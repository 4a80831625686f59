protocol t
sort A
message M(a: A)
process A
    var n: bool = false
    on M(a) by q  #!
        n := a == q
    on M(a: A)  #!
        n := true
    on M(a) from  #!
        n := true
    on  #!
        n := true
    action Go(a)  #!
        n := false
