protocol closing_and_dialling
type Left = 0..1
type Right = 0..1
network tcp
message Ask

process Left
    dials Right, Rihgt  #!
    var other: Right? = none

    action Go
        send Ask to 0
        close  #!
        close Right  #!
        close 1  #!
        close other
        require connection(Right(0), Left(0)) == 0  #!
        for r in Right
            close Right(0)  #!

process Right
    dials Left  #!

    on Ask from l
        close l on true  #!

action Cut
    close Left(0)  #!

invariant Young: connection(Left(0)) < 2  #!
