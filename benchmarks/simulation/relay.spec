protocol relay
    "Each node starts jobs now and then, which three of its successors in a ring process in turn."

param n: int
type Node = 0..n - 1

network fifo
message Job(left: 0..2)

process Node
    var processed: int = 0
    var finished: int = 0

    action Start
        send Job(2) to (self + 1) % n

    on Job(left)
        processed += 1
        if left == 0
            finished += 1
        else
            send Job(left - 1) to (self + 1) % n

invariant Sane: forall x: Node. finished[x] <= processed[x]

instance five: n = 5
