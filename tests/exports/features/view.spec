protocol view
    "Clocks without end, which a view makes relative, and a counter that it leaves out."

sort Node
network bag
message Ping(n: Node)

process Node
    var clock: int = 0
    var view: 0..1 = 0
    var tries: int = 0

    action Tick
        require view == 1
        clock += 1

    action Flip
        require view == 0
        view := 1
        tries += 1
        send Ping(self) to self

    on Ping(n)
        require n == self and tries > 0
        view := 0

def earliest() = min({clock[n] for n in Node})
invariant Pending: in_flight == len({n for n in Node if view[n] == 1})
step Forward: forall n: Node. clock'[n] >= clock[n]

instance relative: Node = 3
    bound forall n: Node. clock[n] <= earliest() + 2
    view view, {n: clock[n] - earliest() for n in Node}
    states 152 by "TLC", orbits 36 by "Burnside's lemma"
