protocol echo
param rounds: int
assume rounds >= 0
network fifo
message Ping(number: int)
message Pong(number: int)
single process Caller
    var asked: int = 0
    var answered: int = 0
    action Ask
        require asked == answered and asked < rounds
        asked += 1
        send Ping(asked)
    on Pong(n)
        answered := n
single process Mirror
    on Ping(n)
        send Pong(n)
invariant NotAhead: answered <= asked
terminal: answered == rounds
instance three: rounds = 3
