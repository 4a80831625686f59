protocol suzuki_kasami
    "Mutual exclusion by broadcast requests and one privilege."

# I. Suzuki and T. Kasami, "A Distributed Mutual Exclusion Algorithm", ACM TOCS 3(4), 1985.

param N: int
param requests: int  # for each node
param ignore_requesting: bool = false  # the flaw: a node hands over the privilege while using it

type Node = 1..N
type Number = 0..requests

network bag
message REQUEST(j: Node, n: Number)
message PRIVILEGE(q: seq[Node], ln: map Node -> Number)

process Node
    var HavePrivilege: bool = self == 1
    var Requesting: bool = false
    var critical: bool = false
    var RN: map Node -> Number = {j: 0 for j in Node}
    var LN: map Node -> Number = {j: 0 for j in Node}
    var Q: seq[Node] = []

    action Request
        require not Requesting
        Requesting := true
        if not HavePrivilege
            require RN[self] < requests
            RN[self] += 1
            for j in Node - {self}
                send REQUEST(self, RN[self]) to j

    on PRIVILEGE(q, ln)
        HavePrivilege := true
        Q := q
        LN := ln

    action Enter
        require Requesting and HavePrivilege and not critical
        critical := true

    action Exit
        require critical
        critical := false
        LN[self] := RN[self]
        Q += [j for j in 1..N if j != self and j not in Q and RN[j] == LN[j] + 1]
        if Q != []
            HavePrivilege := false
            send PRIVILEGE(Q[1:], LN) to Q[0]
        Requesting := false

    on REQUEST(j, n)
        RN[j] := max(RN[j], n)
        if HavePrivilege and (not Requesting or ignore_requesting) and RN[j] == LN[j] + 1
            HavePrivilege := false
            send PRIVILEGE(Q, LN) to j

invariant MutualExclusion: forall i, j: Node. critical[i] and critical[j] implies i == j
invariant OnePrivilege: forall i, j: Node. HavePrivilege[i] and HavePrivilege[j] implies i == j
reachable AllServed: exists i: Node. forall j: Node. LN[i][j] > 0

instance small: N = 3, requests = 1
    expect holds

instance flawed: N = 3, requests = 1, ignore_requesting = true
    expect violates MutualExclusion
