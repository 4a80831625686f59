protocol maekawa
    "Mutual exclusion by locking sets of nodes that intersect."

# M. Maekawa, "A sqrt(N) Algorithm for Mutual Exclusion in Decentralized Systems", ACM TOCS 3(2),
# 1985. S(i) is a cyclic majority, which is a projective plane only for N = 3. To avoid a deadlock,
# a request that loses the head of the queue also gets FAILED, as in B. Sanders, "The Information
# Structure of Distributed Mutual Exclusion Algorithms", ACM TOCS 5(3), 1987.

param N: int
param max_sequence: int
param keep_lock: bool = false  # the flaw: a node still counts a lock that it has relinquished

type Node = 0..N - 1
type Sequence = 0..max_sequence
record Ticket(sequence: Sequence, node: Node)
enum Phase = idle, trying, critical

network fifo
message REQUEST(sequence: Sequence)
message LOCKED
message FAILED
message INQUIRE
message RELINQUISH
message RELEASE

def S(i: Node) = {(i + k) % N for k in 0..N // 2}

process Node
    var phase: Phase = idle
    var highest: Sequence = 0
    var locks: set[Node] = {}
    var failed: set[Node] = {}
    var inquiries: set[Node] = {}
    var locking: Ticket? = none
    var waiting_queue: set[Ticket] = {}

    def lock_next()
        let head = min(waiting_queue)
        locking := head
        waiting_queue -= {head}
        send LOCKED to head.node

    action Request
        require phase == idle and highest < max_sequence
        phase := trying
        highest += 1
        for j in S(self)
            send REQUEST(highest) to j

    on REQUEST(n) from i
        let ticket = Ticket(n, i)
        highest := max(highest, n)
        if locking == none
            locking := ticket
            send LOCKED to i
        else
            if the(locking) < ticket or exists w in waiting_queue. w < ticket
                send FAILED to i
            elif exists w in waiting_queue. w < the(locking)
                send FAILED to min(waiting_queue).node
            else
                send INQUIRE to the(locking).node
            waiting_queue += {ticket}

    on LOCKED from j
        locks += {j}
        failed -= {j}

    on FAILED from j
        failed += {j}

    on INQUIRE from j
        if j in locks
            inquiries += {j}

    action Relinquish(j: Node)
        require phase == trying and j in inquiries and failed != {}
        inquiries -= {j}
        failed += {j}
        if not keep_lock
            locks -= {j}
        send RELINQUISH to j

    on RELINQUISH
        waiting_queue += {the(locking)}
        lock_next()

    action Enter
        require phase == trying and locks == S(self)
        phase := critical

    action Exit
        require phase == critical
        phase := idle
        locks := {}
        inquiries := {}
        for j in S(self)
            send RELEASE to j

    on RELEASE
        if waiting_queue == {}
            locking := none
        else
            lock_next()

invariant MutualExclusion: forall i, j: Node. phase[i] == critical and phase[j] == critical implies i == j
reachable Entered: exists i: Node. phase[i] == critical
reachable Relinquished: sent RELINQUISH
terminal: forall i: Node. phase[i] == idle

instance small: N = 3, max_sequence = 2
    expect holds

instance flawed: N = 3, max_sequence = 2, keep_lock = true
    expect violates MutualExclusion
