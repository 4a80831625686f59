protocol caspaxos
    "A register with compare-and-set that needs no leader and no log (Rystsov, CASPaxos, 2018)."

sort Value
param servers: int
param rounds: int                                   # ballots of each server
param promises: bool = true                         # false: a server accepts below its promise

type Server = 0..servers - 1
type Ballot = 0..(rounds + 1) * servers             # 0 is no ballot
enum Kind = read, write, cas
enum Phase = idle, preparing, accepting

network set
message Prepare(ballot: Ballot)
message Promise(ballot: Ballot, voted: Ballot, vote: Value?)
message Accept(ballot: Ballot, value: Value?)
message Accepted(ballot: Ballot)

ghost finished: set[Ballot] = {}
ghost built: set[(Ballot, Ballot)] = {}             # each proposal, and the vote that it builds on

process Server
    durable promised: Ballot = 0
    durable voted: Ballot = 0
    durable vote: Value? = none

    var phase: Phase = idle
    var ballot: Ballot = 0
    var kind: Kind = read
    var expected: Value? = none
    var wanted: Value? = none
    var latest: Ballot = 0
    var found: Value? = none                        # the value before the change
    var replies: set[Server] = {}

    def majority() = 2 * len(replies) > servers
    def changed() = wanted if kind == write or (kind == cas and found == expected) else found

    action Begin(k: Kind, old: Value?, new: Value?)
        require phase == idle and promised // servers < rounds
        require (k == cas or old == none) and (k != read or new == none)
        ballot := (promised // servers + 1) * servers + self
        promised := ballot
        phase := preparing
        kind := k
        expected := old
        wanted := new
        latest := voted
        found := vote
        replies := {self}
        for s in Server - {self}
            send Prepare(ballot) to s

    on Prepare(b) from proposer
        discard b <= promised
        promised := b
        send Promise(b, voted, vote) to proposer

    on Promise(b, at, value) from s
        require phase == preparing and b == ballot
        replies += {s}
        if at > latest
            latest := at
            found := value

    action Propose
        require phase == preparing and majority()
        built += {(ballot, latest)}
        phase := accepting
        replies := {}
        for s in Server
            send Accept(ballot, changed()) to s

    on Accept(b, value) from proposer
        discard promises and b < promised
        promised := max(promised, b)
        voted := b
        vote := value
        send Accepted(b) to proposer

    on Accepted(b) from s
        require phase == accepting and b == ballot
        replies += {s}

    action Finish
        require phase == accepting and majority()
        finished += {ballot}
        phase := idle

    action GiveUp
        require phase != idle
        phase := idle

# No proposal skips a change that a client was told of.
invariant NothingSkipped: forall p in built, b in finished. not (p[1] < b and b < p[0])
reachable Finished: finished != {}
terminal: true

instance small: servers = 2, Value = 1, rounds = 1
    expect holds
