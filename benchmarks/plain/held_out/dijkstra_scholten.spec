protocol dijkstra_scholten
    "Termination detection for a diffusing computation: every message is answered by a signal."

# E. W. Dijkstra and C. S. Scholten, "Termination Detection for Diffusing Computations",
# Information Processing Letters 11(1), 1980. C and D are the sums of the deficits of a node's
# incoming and outgoing edges. Its cornet is `parent`, which leaves last, and `others`.

sort Node
param environment: Node
param messages: int  # for each node
param signal_early: bool = false  # the flaw: the last signal does not wait for D = 0

network bag
message Message
message Signal

process Node
    var active: bool = self == environment
    var C: int = 0
    var D: int = 0
    var parent: Node? = none
    var others: map Node -> int = {n: 0 for n in Node}
    var used: 0..messages = 0
    var detected: bool = false

    action Send(n: Node)
        require active and used < messages and n != self and n != environment
        used += 1
        D += 1
        send Message to n

    on Message from n
        if C == 0
            parent := n
        else
            others[n] += 1
        C += 1
        active := true

    action Idle
        require active
        active := false

    action SignalOther(n: Node)
        require others[n] > 0
        others[n] -= 1
        C -= 1
        send Signal to n

    action SignalParent
        require C == 1 and not active and (D == 0 or signal_early)
        send Signal to the(parent)
        parent := none
        C := 0

    on Signal
        D -= 1

    action Detect
        require self == environment and not active and D == 0 and not detected
        detected := true

invariant Terminated: detected[environment] implies not sent Message and forall n: Node. not active[n]
reachable Detected: detected[environment] and forall n: Node. used[n] > 0
terminal: detected[environment]

instance small: Node = 3, messages = 2
    expect holds

instance flawed: Node = 3, messages = 2, signal_early = true
    expect violates Terminated
