protocol t
sort A
process A {  #!
    var n: 0..3 = 0
    action Go {  #!
        n := 1
    }  #!
}
invariant I: forall a: A. n[a] < 3
