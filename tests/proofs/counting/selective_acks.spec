protocol selective_acks
    "A receiver acknowledges the set of all numbers that it has."
message Data(n: int)
message Ack(all: set[int])
single process Sender
    var next: int = 0
    var kept: set[int] = {}
    action Push
        kept += {next}
        send Data(next)
        next += 1
    on Ack(numbers)
        kept -= numbers
single process Receiver
    var got: set[int] = {}
    on Data(n)
        got += {n}
        send Ack(got)
invariant NoLoss: forall n in range(0, next). n in kept or n in got
instance small: bound next < 3
