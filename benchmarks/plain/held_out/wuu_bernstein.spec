protocol wuu_bernstein
    "A log replicated by gossip, and pruned with a two-dimensional time table."

# G. T. J. Wuu and A. J. Bernstein, "Efficient Solutions to the Replicated Log and Dictionary
# Problems", PODC 1984. Operations are opaque: `applied` stands for the dictionary.

sort Node
param events: int  # for each node
param assume_arrival: bool = false  # the flaw: a sender assumes that its message arrives

type Time = 0..events
type Table = map Node -> map Node -> Time
record Event(node: Node, time: 1..events)

network set
message Gossip(np: set[Event], table: Table)

def hasrec(table: Table, e: Event, k: Node) = table[k][e.node] >= e.time

process Node
    durable clock: Time = 0
    durable T: Table = {i: {j: 0 for j in Node} for i in Node}
    durable PL: set[Event] = {}
    durable applied: set[Event] = {}

    action Operate
        require clock < events
        clock += 1
        T[self][self] := clock
        PL += {Event(self, clock)}
        applied += {Event(self, clock)}

    action Send(k: Node)
        require k != self
        send Gossip({e for e in PL if not hasrec(T, e, k)}, T) to k
        if assume_arrival
            T[k] := T[self]

    on Gossip(NP, Tk) from k
        let NE = {e for e in NP if not hasrec(T, e, self)}
        applied += NE
        T[self] := {j: max(T[self][j], Tk[k][j]) for j in Node}
        T := {i: {j: max(T[i][j], Tk[i][j]) for j in Node} for i in Node}
        PL := {e for e in PL | NE if exists j: Node. not hasrec(T, e, j)}

invariant NoGaps: forall i: Node. forall e: Event. hasrec(T[i], e, i) == (e in applied[i])
invariant SafePruning: forall i, k: Node. applied[i] - PL[i] subset applied[k]
reachable Converged: forall i: Node. applied[i] == Event and PL[i] == {}

instance small: Node = 2, events = 2
    expect holds

instance flawed: Node = 2, events = 2, assume_arrival = true
    expect violates NoGaps
