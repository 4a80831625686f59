protocol t
sort A
message Tick
var n: 0..3 = 0
action Go  #!
action Back
    if n == 1  #!
    n := 2
process A  #!
process B  #!
    # nothing but a comment
single process C
    on Tick  #!
    action Stay
        send Tick
