protocol cbcast
    "Causal broadcast in one group, by vector times."

# K. Birman, A. Schiper and P. Stephenson, "Lightweight Causal and Atomic Group Multicast",
# ACM TOCS 9(3), 1991. The membership is fixed.

sort Process
param casts: int  # for each process
param sender_only: bool = false  # the flaw: delivery tests only the sender's entry

type Vector = map Process -> 0..casts
record Id(sender: Process, number: 1..casts)
record Stamped(sender: Process, vt: Vector)

network bag
message Cast(vt: Vector)

ghost past: map Id -> set[Id] = {m: {} for m in Id}

process Process
    var VT: Vector = {p: 0 for p in Process}
    var delayed: set[Stamped] = {}
    var delivered: seq[Id] = []

    action Broadcast
        require VT[self] < casts
        VT[self] += 1
        past[Id(self, VT[self])] := elems(delivered)
        delivered += [Id(self, VT[self])]
        for p in Process - {self}
            send Cast(VT) to p

    on Cast(vt) from p
        delayed += {Stamped(p, vt)}

    action Deliver
        choose m in delayed
        require m.vt[m.sender] == VT[m.sender] + 1
        require sender_only or forall k in Process - {m.sender}. m.vt[k] <= VT[k]
        delayed -= {m}
        delivered += [Id(m.sender, m.vt[m.sender])]
        VT := {k: max(VT[k], m.vt[k]) for k in Process}

invariant Causal:
    forall p: Process. forall i in indices(delivered[p]). past[delivered[p][i]] subset elems(delivered[p][:i])
invariant NoDuplicates: forall p: Process. len(delivered[p]) == len(elems(delivered[p]))
reachable AllDelivered: forall p: Process. elems(delivered[p]) == Id
terminal: forall p: Process. elems(delivered[p]) == Id

instance small: Process = 3, casts = 1
    expect holds

instance flawed: Process = 3, casts = 1, sender_only = true
    expect violates Causal
