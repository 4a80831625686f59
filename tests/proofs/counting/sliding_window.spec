protocol sliding_window
    "Go-back-N with cumulative acknowledgements."
param window: int
assume window >= 1
message Data(number: int)
message Ack(number: int)
single process Sender
    var base: int = 0
    var next: int = 0
    action Send
        require next < base + window
        send Data(next)
        next += 1
    action Timeout
        next := base
    on Ack(n)
        require n > base
        base := n
        next := max(next, n)
single process Receiver
    var expected: int = 0
    on Data(n)
        if n == expected
            expected += 1
        send Ack(expected)
invariant InWindow: expected <= base + window
invariant AckedIsReceived: base <= expected
instance small: window = 2, bound base <= 3
