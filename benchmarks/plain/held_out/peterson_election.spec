protocol peterson_election
    "Election on a unidirectional ring, in which each phase halves the active processes."

# G. L. Peterson, "An O(n log n) Unidirectional Algorithm for the Circular Extrema Problem",
# ACM TOPLAS 4(4), 1982. The process whose temporary identifier comes back to it is elected.

param N: int
param stride: int = 3  # arranges the identifiers on the ring
param keep_tid: bool = false  # the flaw: a survivor does not adopt its neighbour's identifier

type Node = 0..N - 1
type Id = 0..N * N - 1
enum State = asleep, first, second, relay, elected

network fifo
message Pass(id: Id)

def identifier(n: Node) = n * stride % N * N + n
def successor(n: Node) = (n + 1) % N

process Node
    var state: State = asleep
    var tid: Id = identifier(self)
    var ntid: Id = 0

    action Start
        require state == asleep
        state := first
        send Pass(tid) to successor(self)

    on Pass(id)
        require state != asleep
        if state == relay
            send Pass(id) to successor(self)
        elif state == first
            ntid := id
            if ntid == tid
                state := elected
            else
                state := second
                send Pass(max(tid, ntid)) to successor(self)
        elif state == second
            let nntid = id
            if ntid >= max(tid, nntid)
                if not keep_tid
                    tid := ntid
                state := first
                send Pass(tid) to successor(self)
            else
                state := relay

invariant OneLeader: forall a, b: Node. state[a] == elected and state[b] == elected implies a == b
invariant Maximum: forall a, b: Node. state[a] == elected implies tid[a] >= identifier(b)
reachable Elected: exists n: Node. state[n] == elected
terminal: exists n: Node. state[n] == elected

instance small: N = 5
    expect holds

instance flawed: N = 5, keep_tid = true
    expect violates Maximum
