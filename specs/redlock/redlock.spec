protocol redlock
    "Redlock: a lock on N independent servers (Sanfilippo, 2014), and what clocks and pauses do to it (Kleppmann, 2016)."

sort Server, Client
param horizon: int = 2                              # how far clocks go
param ttl: int = 2                                  # how long a server keeps a lock
param drift: int = 0                                # how far the clock of a server may run ahead of the clients'
param margin: int = 0                               # what a client takes off the time to live for that
param pause: bool = false                           # true: a client may pause between its last look at the clock and the write

assume horizon >= 0 and 0 <= margin and margin < ttl and drift >= 0

type Time = 0..horizon + drift
quorum Majority of Server

network bag
message Lock
message Locked

process Server
    var clock: Time = 0
    var until: 0..horizon + drift + ttl = 0         # when the key expires

    fair on Lock from c
        if clock >= until
            until := clock + ttl
            send Locked to c

process Client
    var time: Time = 0
    var start: Time? = none
    var locked: set[Server] = {}
    var checked: bool = false                       # has just seen that its lock is valid

    # Steps 1 to 4: locked by a majority, and the time that took and the margin are taken off the validity.
    def valid = start != none and locked in Majority and time + margin < the(start) + ttl

    action Acquire
        require start == none
        start := time
        send Lock

    fair on Locked from s
        locked += {s}

    action Check
        require pause and valid and not checked
        checked := true

ghost clash: bool = false                           # a write while another client's lock was valid

action Write(c: Client)
    require checked[c] if pause else valid(c)
    checked[c] := false
    clash := clash or exists d: Client. d != c and valid(d)

# A moment passes for all, and the clock of a server may gain on the others.
action Tick
    require forall c: Client. time[c] < horizon
    for c in Client
        time[c] += 1
    for s in Server
        clock[s] += 1

action Gain(s: Server)
    require exists c: Client. clock[s] < time[c] + drift
    clock[s] += 1

invariant NoClash: not clash
reachable Handover: exists c, d: Client. valid(c) and d != c and start[d] != none and locked[d] in Majority
liveness Acquired: (exists c: Client. start[c] == 0) leads_to exists c: Client. valid(c) or time[c] > 0
terminal: true

instance synchronous: Server = 3, Client = 2
    not_checked "Gain"
    expect holds
    states 91509 by "TLC"
    orbits 8857 by "TLC with SYMMETRY"
    transitions 312619 by "TLC"

instance margin: Server = 3, Client = 2, drift = 1, margin = 1
    expect holds
    states 1554744 by "TLC"
    orbits 137800 by "TLC with SYMMETRY"
    transitions 6998272 by "TLC"

instance ahead: Server = 3, Client = 2, drift = 1
    expect violates NoClash
    length 13 by "TLC"

instance pause: Server = 3, Client = 2, pause = true
    expect violates NoClash
    length 14 by "TLC"

# Of two clients that ask at the same time one has a majority at once, if the number of servers is odd.
instance one_wins: Server = 3, Client = 2, horizon = 1, ttl = 1
    asks Acquired
    not_checked "Gain"
    expect holds
    states 17829 by "TLC"

instance split: Server = 2, Client = 2, horizon = 1, ttl = 1
    asks Acquired
    expect violates Acquired
    states 1141 by "TLC"
