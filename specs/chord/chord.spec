protocol chord
    "Chord's ring maintenance (Stoica et al., 2001), in the version that was proved correct (Zave, 2017)."

param n: int                                        # the identifier space
param r: int = 2                                    # the length of a successor list
param base: int = r + 1                             # the nodes below this one form the first ring
param mortal: int = 0                               # so many nodes may fail, counted from the highest
param original: bool = false                        # true: join and stabilize as in figure 7 of the 2001 paper

assume 1 <= base and base <= n and r >= 1

type Node = 0..n - 1
type Succs = seq[Node, r]
enum Status = outside, idle, querying, stabilizing, notifying, failed
enum Purpose = joining, from_successor, from_predecessor

# A node that is no member answers NoAnswer, Dead or Done in place of a timeout.
network fifo
message Query(purpose: Purpose)
message State(purpose: Purpose, succ: Succs, prdc: Node)
message NoAnswer(purpose: Purpose)
message Notify
message Ping(newPrdc: Node)
message Dead(newPrdc: Node)
message Done

def between(n1: Node, nb: Node, n2: Node) = n1 < nb and nb < n2 if n1 < n2 else n1 < nb or nb < n2

process Node
    durable status: Status = idle if self < base else outside
    durable succ: Succs = [(self + i) % base for i in 1..r] if self < base else []
    durable prdc: Node = (self - 1) % base if self < base else self
    durable saved: Node? = none                     # the successor's predecessor, while stabilizing

    def is_member() = succ != []
    def through(s: Node, its: Succs) = [s] + its[:min(len(its), r - 1)]

    def notify()
        status := notifying
        send Notify to succ[0]

    strongly fair action Join(m: Node)
        require status == outside and m != self
        status := querying
        send Query(joining) to m

    fair action StabilizeFromSuccessor
        require status == idle
        status := querying
        send Query(from_successor) to succ[0]

    fair action StabilizeFromPredecessor
        require status == stabilizing
        status := querying
        send Query(from_predecessor) to the(saved)
        saved := none

    fair on Query(purpose) from q
        if is_member()
            send State(purpose, succ, prdc) to q
        else
            send NoAnswer(purpose) to q

    fair on State(purpose, its_succ, its_prdc) from s
        if status == failed
            pass
        elif purpose == joining
            if between(s, self, its_succ[0])
                succ := its_succ[:1] if original else its_succ
                prdc := s
                status := idle
            else
                status := outside
        elif purpose == from_successor and between(self, its_prdc, s)
            if original
                succ[0] := its_prdc
                notify()
            else
                succ := through(s, its_succ)
                saved := its_prdc
                status := stabilizing
        else
            succ := through(s, its_succ)
            notify()

    # A dead successor is dropped, and the list is padded with the next identifier.
    fair on NoAnswer(purpose)
        if status == failed
            pass
        elif purpose == joining
            status := outside
        else
            if purpose == from_successor
                succ := succ[1:] + [(last(succ) + 1) % n]
            notify()

    # Rectify: adopt the notifier if it is closer than the old predecessor, or if that one is dead.
    fair on Notify from p
        if not is_member() or p == prdc
            send Done to p
        elif between(prdc, p, self)
            prdc := p
            send Done to p
        else
            send Ping(p) to prdc

    fair on Ping(newPrdc) from q
        if is_member()
            send Done to newPrdc
        else
            send Dead(newPrdc) to q

    fair on Dead(newPrdc) from old
        if is_member() and prdc == old
            prdc := newPrdc
        send Done to newPrdc

    fair on Done
        if status == notifying
            status := idle

    action Fail
        require self >= n - mortal and is_member()
        status := failed
        succ := []
        prdc := self
        saved := none

def members() = {m for m in Node if succ[m] != []}
def failures() = len({m for m in Node if status[m] == failed})
def bestSucc(m: Node) = succ[m][min(i for i in indices(succ[m]) if succ[succ[m][i]] != [])]
def has_live_successor(m: Node) = exists s in succ[m]. succ[s] != []
# A set that bestSucc maps onto itself is a ring, or several.
def is_ring(c: set[Node]) = c != {} and {bestSucc(m) for m in c} == c
def is_ideal(m: Node, s: Node) =
    succ[s] != []
    and prdc[s] == m
    and succ[m][1:] == succ[s][:r - 1]
    and forall x in members(). not between(m, x, s)
def ideal() = forall m: Node. status[m] == failed or m in members() and is_ideal(m, succ[m][0])

# This also means that there is a ring, and that every appendage leads to one.
invariant OneLiveSuccessor: forall m in members(). has_live_successor(m)
# No member of a ring skips a member of the same ring, or of another.
invariant OneOrderedRing:
    (forall m in members(). has_live_successor(m))
    implies forall c in subsets(members()).
        is_ring(c) implies forall a, x in c. not between(a, x, bestSucc(a))
liveness BecomesIdeal: eventually always ideal()
reachable Ideal: ideal()

# A node joins, while the others stabilize concurrently.
instance joins: n = 3, r = 1
    asks BecomesIdeal
    not_checked "on NoAnswer", not_checked "on Dead", not_checked "Fail"
    expect holds
    states 782 by "TLC"

# A ring of one: its successor list names one node twice, so a single failure is too many.
instance ring_of_one: n = 2, base = 1, mortal = 2
    bound failures() <= 1
    expect violates OneLiveSuccessor
    length 4 by "TLC"

# A node that has just joined replaces its only successor by one that has failed.
instance dead_successor: n = 5, mortal = 1, original = true
    bound in_flight <= 1
    expect violates OneLiveSuccessor
    length 15 by "TLC"

# The correct version of `dead_successor`.
instance five: n = 5, mortal = 1
    bound in_flight <= 1
    expect holds
    states 2500 by "TLC"

# A node joins and any one fails.
instance four: n = 4, mortal = 4
    bound in_flight <= 1 and failures() <= 1
    expect holds
    states 1168 by "TLC"

# The ring closes after a failure.
instance heals: n = 3, mortal = 1
    asks BecomesIdeal
    not_checked "Join", not_checked "StabilizeFromPredecessor"
    expect holds
    states 644 by "TLC"

# A node adopts a new predecessor while it still pings the old one.
instance concurrent: n = 4, mortal = 4
    bound in_flight <= 2 and failures() <= 1
    expect holds
    states 12024 by "TLC"

# The successor lists name the whole ring, so it can shrink to one node.
instance two_failures: n = 3, r = 3, base = 3, mortal = 3
    bound failures() <= 2
    not_checked "Join"
    expect holds
    states 6680 by "TLC"

# Without failures, the 2001 version also reaches the ideal ring.
instance original_joins: n = 3, r = 1, original = true
    asks BecomesIdeal
    not_checked "StabilizeFromPredecessor, on NoAnswer, on Dead, Fail"
    expect holds
    states 707 by "TLC"
