protocol primary_backup
    "Primary and backups (Alsberg and Day, 1976), with a failure detector and a view service."

sort Value
param servers: int
param mortal: int = 0                               # so many, the first ones, may fail
param suspects: int = 0                             # so many, the first ones, may be reported as failed while they are up
param view_service: bool = true                     # false: each server goes by what the detector tells it
param fencing: bool = true                          # false: a server obeys a primary of another view
param waits: bool = true                            # false: the primary acknowledges what the backups may not have

assume servers >= 2 and mortal in range(0, servers + 1) and suspects in range(0, servers + 1)

type Server = 0..servers - 1
type View = 0..servers - 1                          # each view has one server less
type Length = 0..len(Value)
type Log = seq[Value, len(Value)]

network set
message Failed(server: Server)                      # from the failure detector
message NewView(view: View, members: set[Server])
message Update(primary: Server, view: View, log: Log)           # the whole log, which also brings a backup up to date
message Ack(server: Server, view: View, length: Length)

ghost acknowledged: set[Log] = {}                   # the logs as clients were told of them

# It alone says who is a member, and numbers the views.
single process ViewService
    durable current: View = 0
    durable present: set[Server] = Server

    on Failed(server)
        require view_service and server in present and len(present) > 1
        current += 1
        present -= {server}
        send NewView(current, present)

process Server
    var up: bool = true
    var suspected: bool = false
    var view: View = 0
    var members: set[Server] = Server
    var log: Log = []
    var log_view: View = 0                          # the view of the primary that the log is from
    var acks: set[Server] = {}                      # who has our log
    var told: Length = 0                            # how much of it is acknowledged to clients

    def is_primary() = up and self == min(members)

    # A client's write.
    action Take(v: Value)
        require is_primary() and v not in elems(log)
        log := log + [v]
        acks := {}
        send Update(self, view, log)

    on Update(primary, n, l)
        require up and primary != self and (n == view or not fencing)
        require n > log_view or len(l) > len(log)
        log := l
        log_view := n
        send Ack(self, n, len(l))

    on Ack(server, n, length)
        require is_primary() and n == view and length == len(log) and server not in acks
        acks += {server}

    action Acknowledge
        require is_primary() and told < len(log) and (members - {self} subset acks or not waits)
        told := len(log)
        acknowledged += {log}

    # ── views ──
    on NewView(n, m)
        require up and n > view
        view := n
        members := m
        acks := {}
        if self == min(members)
            log_view := n
            send Update(self, n, log)

    on Failed(server)
        require up and not view_service and server != self and server in members
        view += 1
        members -= {server}
        acks := {}
        if self == min(members)
            log_view := view
            send Update(self, view, log)

    # ── failures ──
    action Fail
        require up and self < mortal
        up := false
        send Failed(self)

    action GetSuspected
        require up and self < suspects and not suspected
        suspected := true
        send Failed(self)

def begins_with(l: Log, first: Log) = len(first) <= len(l) and l[0:len(first)] == first

# Whoever leads in the last view has all that was ever acknowledged; and clients were told of one log only.
invariant NoLostWrite:
    (forall l, m in acknowledged. begins_with(l, m) or begins_with(m, l))
    and forall s: Server.
        is_primary(s) and (forall t: Server. view[t] <= view[s])
        implies forall l in acknowledged. begins_with(log[s], l)
# In each view; of views that everybody makes for himself, only if the detector is perfect.
invariant OnePrimary:
    (view_service or suspects == 0)
    implies forall s, t: Server. is_primary(s) and is_primary(t) and view[s] == view[t] implies s == t

def all_acknowledged() = exists l in acknowledged. len(l) == len(Value)

reachable AllAcknowledged: all_acknowledged()

# No step leads back: without deadlock every write is acknowledged, unless all who are members have failed.
liveness Acknowledged: eventually all_acknowledged() or forall s in present. not up[s]
terminal: all_acknowledged() or forall s in present. not up[s]

instance fenced: Value = 2, servers = 2, mortal = 2, suspects = 2
    expect holds
    states 14144 by "TLC"
    orbits 7136 by "TLC with SYMMETRY"

instance perfect: Value = 2, servers = 2, mortal = 2, view_service = false
    not_checked "on NewView"
    expect holds
    states 568 by "TLC"
    orbits 288 by "TLC with SYMMETRY"

instance three: Value = 2, servers = 3, mortal = 1, suspects = 1
    expect holds
    states 31208 by "TLC"
    orbits 15629 by "TLC with SYMMETRY"

instance three_perfect: Value = 2, servers = 3, mortal = 2, view_service = false
    not_checked "on NewView"
    expect holds
    states 17479 by "TLC"
    orbits 8757 by "TLC with SYMMETRY"

instance split_brain: Value = 2, servers = 2, suspects = 2, view_service = false
    expect violates NoLostWrite
    length 6 by "TLC"

instance unfenced: Value = 2, servers = 2, suspects = 2, fencing = false
    expect violates NoLostWrite
    length 8 by "TLC"

instance hasty: Value = 2, servers = 2, mortal = 2, view_service = false, waits = false
    expect violates NoLostWrite
    length 4 by "TLC"

# In the end a write is acknowledged.
instance served: Value = 1, servers = 2, mortal = 2, fair ViewService, fair Server, unfair Fail
    unfair GetSuspected
    asks Acknowledged
    expect holds
    states 78 by "TLC"

instance no_view: Value = 1, servers = 2, mortal = 2, fair Server, unfair Fail, unfair GetSuspected
    asks Acknowledged
    expect violates Acknowledged
    states 78 by "TLC"
