protocol t
sort A
proces A  #!
    var n: 0..3 = 0
    acton Go  #!
        require n == m  #!
        n := 1
invarient Small: forall a: A. n[a] < 3  #!
constant k: int  #!
