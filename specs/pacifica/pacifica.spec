protocol pacifica
    "Primary and backups with a configuration manager (Lin et al., PacificA: Replication in Log-Based Distributed Storage Systems, 2008)."

sort Command
param servers: int
param max_version: int                              # how often the configuration may change
param max_log: int
param checks_version: bool = true                   # false: the manager takes every new configuration
param waits_for_new: bool = true                    # false: the primary does not wait for a server that it adds
param reports_gaps: bool = false                    # true: a non-member tells the primary where its log ends

assume servers >= 2 and max_version >= 0 and max_log >= 1

type Server = 0..servers - 1
type Version = 0..max_version
type Index = 0..max_log
type Log = seq[Command, max_log]

network set
message Change(version: Version, primary: Server, members: set[Server])
message Configuration(version: Version, primary: Server, members: set[Server])
message Prepare(version: Version, first: Index, commands: Log, done: Index)   # all that the primary has from the first on
message Prepared(version: Version, length: Index)
message Behind(version: Version, done: Index)

ghost committed: Log = []                           # whatever a primary has ever committed

# It alone says who is a member, and who of them is the primary. It would be replicated by a protocol like Paxos.
single process Manager
    durable current: Version = 0
    durable first: Server = 0
    durable present: set[Server] = Server

    # Whoever comes first changes a configuration.
    on Change(version, primary, members)
        discard version < current and checks_version
        require current + 1 in Version
        current += 1
        first := primary
        present := members
        send Configuration(current, first, present)

    action Announce
        send Configuration(current, first, present)

process Server
    durable version: Version = 0
    durable primary: Server = 0
    durable members: set[Server] = Server
    durable log: Log = []
    durable agreed: Version? = none                 # the last version in which the log is known to be that of the primary
    var done: Index = 0                             # so much is known to be committed, and is executed
    # Of the primary.
    var has: map Server -> Index? = {s: none for s in Server}       # how much of the log each server has, as far as is known
    var heard: set[Server] = {}                     # who has answered since the last check
    durable adding: set[Server] = {}                # who may be a member by now
    var restored: Index = 0                         # so much may have been committed before a crash

    def leads() = primary == self and self in members
    def waited() = (members | adding if waits_for_new else members) - {self}

    action Request(c: Command)
        require leads() and len(log) < max_log
        log += [c]
        for s in Server - {self}
            send Prepare(version, len(log) - 1, [c], done) to s

    # The heartbeat has what its receiver lacks, as far as is known.
    action Beat(s: Server)
        require leads() and s != self
        let first = done if has[s] == none else the(has[s])
        send Prepare(version, first, log[first:], done) to s

    # With the first message of a version, a server takes over what the primary has, also in the place of commands of its own.
    on Prepare(v, first, commands, k) from p
        discard v < version
        require v == version
        let upto = first + len(commands)
        if reports_gaps and agreed == v and self not in members and first > len(log)
            send Prepared(v, len(log)) to p
        elif agreed == v
            require first <= len(log)
            if upto > len(log)
                log := log[0:first] + commands
            done := max(done, min(k, upto))
            send Prepared(v, len(log)) to p
        elif first <= done
            log := log[0:first] + commands
            agreed := v
            done := max(done, min(k, upto))
            send Prepared(v, len(log)) to p
        else
            send Behind(v, done) to p

    on Prepared(v, length) from s
        discard v < version
        require v == version and leads()
        has[s] := length if has[s] == none else max(length, the(has[s]))
        heard += {s}

    on Behind(v, k) from s
        discard v < version
        require v == version and leads() and has[s] == none and k <= len(log)
        heard += {s}
        send Prepare(version, k, log[k:], done) to s

    # What all members have is committed.
    action Commit
        require leads() and forall s in waited(). has[s] != none
        let n = min({len(log)} | {the(has[s]) for s in waited()})
        require n > done
        done := n
        committed := committed + log[min(len(committed), n):n]

    # The primary leaves out who has not answered, and adds who has the log.
    action Check
        require leads() and version < max_version
        let wanted = {self} | {s for s in heard if has[s] != none and the(has[s]) >= max(done, restored)}
        heard := {}
        if wanted != members or adding != {}
            adding := adding | (wanted - members)
            send Change(version, self, wanted)

    # A member that does not hear the primary wants to take its place.
    action TakeOver
        require self in members and not leads() and version < max_version
        send Change(version, self, members - {primary})

    on Configuration(v, p, m)
        discard v <= version
        version := v
        primary := p
        members := m
        has := {s: none for s in Server}
        heard := {}
        adding := {}
        restored := 0
        if p == self
            agreed := v

    # A primary that may yet add a server has forgotten how much that server needs.
    on restart
        if leads() and members != Server and version < max_version
            restored := len(log)

def begins_with(l: Log, first: Log) = len(first) <= len(l) and l[0:len(first)] == first

# Any member can become the primary.
invariant MembersHaveAll: forall s in present. begins_with(log[s], committed)
invariant Agreement: forall s: Server. begins_with(committed, log[s][0:done[s]])
reachable CommittedLater: max_version == 0 or exists s: Server. version[s] > 0 and done[s] == max_log
reachable Rejoined:
    max_version < 2
    or servers > 2
    or exists s: Server. version[s] == max_version and members[s] == Server and agreed[s] != none
terminal: true

instance small: servers = 2, Command = 1, max_version = 2, max_log = 1
    expect holds
    states 2469 by "TLC"

instance three: servers = 3, Command = 1, max_version = 2, max_log = 1
    bound in_flight <= 4
    expect holds
    states 53671 by "TLC"

instance crash: servers = 2, Command = 1, max_version = 1, max_log = 1, fault crash(Server) <= 1
    expect holds
    states 2942 by "TLC"

instance any_version: servers = 3, Command = 1, max_version = 2, max_log = 1, checks_version = false
    bound in_flight <= 4
    expect violates MembersHaveAll
    length 9 by "TLC"

instance hasty: servers = 2, Command = 1, max_version = 2, max_log = 1, waits_for_new = false
    expect violates MembersHaveAll
    length 11 by "TLC"

# The primary crashes before or while it adds a server.
instance crash_while_adding: servers = 2, Command = 1, max_version = 2, max_log = 1, fault crash(Server) <= 1
    expect holds
    states 10917 by "TLC"

instance forgets_new: servers = 2, Command = 1, max_version = 2, max_log = 1, fault crash(Server) <= 1
    volatile adding
    expect violates MembersHaveAll
    length 12 by "TLC"
