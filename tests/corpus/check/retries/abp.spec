protocol abp
    "Alternating bit over a bounded channel."
param items: int = 3
network fifo capacity 3
message Data(bit: bool, n: 0..items)
message Ack(bit: bool)
single process Sender
    var bit: bool = false
    var next: 0..items = 0
    fair action Send
        require next < items
        send Data(bit, next)
    fair on Ack(b)
        if b == bit and next < items
            bit := not bit
            next += 1
single process Receiver
    var want: bool = false
    var got: 0..items = 0
    ghost wrong: bool = false
    fair on Data(b, n)
        if b == want and got < items
            wrong := wrong or n != got
            got += 1
            want := not want
        send Ack(b)
invariant InOrder: not wrong
liveness All: eventually got == items
terminal: next == items
instance lossy: fault loss <= 2, fault duplication <= 2
    bound in_flight <= 2
instance reordered: fault duplication <= 1, network bag
