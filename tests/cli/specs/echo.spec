protocol echo
message Ping(n: 0..9)
message Pong(n: 0..9)
single process Source
    var got: 0..9 = 0
    action Start
        require got == 0
        got := 1
        send Ping(1)
    on Pong(n)
        if n == got and got <= 3
            got := n + 1
            send Ping(n + 1)
single process Sink
    on Ping(n)
        if n <= 4
            send Pong(n)
invariant Small: got <= 9
terminal: got > 3
