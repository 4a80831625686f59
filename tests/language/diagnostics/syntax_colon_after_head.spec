protocol t
sort A
message Tick
process A
    var n: 0..3 = 0
    action Go
        if n == 1:  #!
            n := 2
        elif n == 2:  #!
            n := 3
        else:  #!
            n := 0
    action Twice:  #!
        for a in A:  #!
            pass
        send Tick
    on Tick:  #!
        pass
process B:  #!
    var m: bool = false
