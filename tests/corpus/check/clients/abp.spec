protocol abp

param top: int = 4

network fifo capacity 3
message Data(b: bool)
message Ack(b: bool)

single process S
    var bit: bool = false
    var count: 0..top = 0
    var copies: 0..2 = 0

    fair action Send
        require count < top and copies < 1
        copies += 1
        send Data(bit)

    fair on Ack(b)
        if b == bit
            bit := not bit
            count += 1
            copies := 0

single process R
    var want: bool = false
    var got: 0..top = 0

    fair on Data(b)
        if b == want
            want := not want
            got += 1
        send Ack(b)

refines abs_counter
    total = got

invariant Near: got - count in {0, 1}
liveness All: eventually count == top
terminal: count == top

instance dup: top = 6, fault duplication <= 2
    expect holds
instance lossy: fault loss <= 1
    expect deadlock
