protocol echo_broadcast
    "Authenticated echo broadcast: Byzantine consistent broadcast without signatures."

# C. Cachin, R. Guerraoui and L. Rodrigues, "Introduction to Reliable and Secure Distributed
# Programming", 2nd edition, 2011, chapter 3.

sort Process, Value
param s: Process  # the sender
param f: int
param small_quorum: bool = false  # the flaw: f + 1 echoes are enough

assume len(Process) > 3 * f

network set
message Send(m: Value)
message Echo(m: Value)

process Process
    var broadcast: Value? = none
    var sentecho: bool = false
    var echos: map Process -> Value? = {p: none for p in Process}
    var delivered: Value? = none

    action Broadcast(m: Value)
        require self == s and broadcast == none
        broadcast := m
        send Send(m)

    on Send(m) from p
        if p == s and not sentecho
            sentecho := true
            send Echo(m)

    on Echo(m) from p
        if echos[p] == none
            echos[p] := m

    action Deliver(m: Value)
        require delivered == none
        let support = len({p for p in Process if echos[p] == m})
        require 2 * support > len(Process) + f or (small_quorum and support > f)
        delivered := m

def correct() = Process - byzantine(Process)

invariant Consistency:
    forall p, q in correct().
        delivered[p] != none and delivered[q] != none implies delivered[p] == delivered[q]
invariant Integrity:
    s in correct() implies forall p in correct(). delivered[p] == none or delivered[p] == broadcast[s]
reachable AllDeliver: forall p in correct(). delivered[p] != none

instance small: Process = 4, Value = 2, f = 1, fault byzantine(Process) <= 1
    expect holds

instance flawed: Process = 4, Value = 2, f = 1, small_quorum = true, fault byzantine(Process) <= 1
    expect violates Consistency
