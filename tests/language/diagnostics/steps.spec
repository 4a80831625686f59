protocol t
sort Node
message M(n: 0..3)
var g: 0..3 = 0
steps main(a: Node, b: 0..3)  #!
    action Only
        g := 0
steps endless
    while g < 3  #!
        if g == 2
            action Sometimes
                g := 3
steps chosen
    either
        if g == 1  #!
            action One
                g := 1
    or
        action Two
            g := 2
process Node
    var x: 0..3 = 0
    steps mine(n: 0..3)  #!
        on M(k)
            x := k
        if k == 2  #!
            action Later
                x := 0
        while steps_left > 0  #!
            action Go
                send M(x)
        x := 3  #!
    steps twice
        action Again
            x := 2
steps wrong
    require g == 1  #!
invariant I: mine[g] == Go and endless == Nowhere  #!
steps jumping
    action Jump
        pass
    break  #!
