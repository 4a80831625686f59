protocol viewstamped_replication
    "Viewstamped Replication Revisited (Liskov and Cowling, 2012): normal operation, view changes, recovery, state transfer."

sort Op
param replicas: int                                 # 2f + 1, or one more
param max_view: int
param max_ops: int
param state_first: bool = true                      # false: a replica takes over a later view before it has its log
param advances: bool = false                        # true: a view change takes back no commit number, as in the paper
param largest_view: bool = true                     # false: of the logs of a view change the longest counts, whatever its view
param recovers: bool = false                        # true: a replica has nothing on disk, and asks the others after a crash
param recoveries: int = 0                           # how often it may do so
param repeats: bool = false                         # true: what may have been lost is sent and answered again

assume replicas >= 1 and max_view >= 0 and max_ops >= 1
assume recoveries >= 1 or not recovers

type Replica = 0..replicas - 1
type View = 0..max_view
type Index = 0..max_ops
type Position = 0..max_ops - 1
type Log = seq[Op, max_ops]                         # the op-number is its length
record Offer(lastNormal: View, log: Log, commit: Index)     # what a replica brings into a view change
type Nonce = 0..recoveries
enum Status = normal, view_change, recovering

network set
message Prepare(v: View, op: Op, n: Index, k: Index)
message PrepareOk(v: View, n: Index)
message Commit(v: View, k: Index)
message StartViewChange(v: View)
message DoViewChange(v: View, offer: Offer)
message StartView(v: View, log: Log, k: Index)
message GetState(v: View, n: Index)
message NewState(v: View, n: Index, log: Log, k: Index)
message Recovery(x: Nonce)
message RecoveryResponse(v: View, x: Nonce, state: Offer?)

ghost committed: Log = []                           # whatever a primary has ever committed

def f() = (replicas - 1) // 2
def quorum_size() = replicas - f()                  # f + 1 of 2f + 1
def primary(v: View): Replica = v % replicas
def rank(o: Offer) = (o.lastNormal if largest_view else 0, len(o.log))
def better(o: Offer, p: Offer) = (o if rank(o) > rank(p) else p) with commit = max(o.commit, p.commit)

process Replica
    durable view: View = 0
    durable status: Status = normal
    durable lastNormal: View = 0                        # the latest view in which the status was normal: v' of the paper
    durable log: Log = []
    var commit: Index = 0
    var oks: map Replica -> Index = {r: 0 for r in Replica}         # of a primary: what the others have prepared
    var heard: set[Replica] = {}                    # in a view change: from whom StartViewChange has come
    var joined: set[Replica] = {}                   # of the new primary: from whom DoViewChange has come
    var best: Offer? = none
    durable nonce: Nonce = 0                        # of the last recovery

    def forget_answers()
        oks := {r: 0 for r in Replica}
        heard := {}
        joined := {}
        best := none

    def begin(v: View)                              # a view in which the status is normal
        view := v
        status := normal
        lastNormal := v
        forget_answers()

    # ── section 4.1, normal operation ──
    action Request(op: Op)
        require status == normal and primary(view) == self and len(log) < max_ops and op not in elems(log)
        log := log + [op]
        if quorum_size() == 1                       # nobody else has to have it
            commit := len(log)
            committed := committed + log[min(len(committed), commit):commit]
        send Prepare(view, op, len(log), commit)

    # If the answers do not come.
    action PrepareAgain
        require repeats and status == normal and primary(view) == self and commit < len(log)
        send Prepare(view, log[commit], commit + 1, commit)

    on Prepare(v, op, number, k) from p
        discard p == self
            or v < view
            or v == view
            and status == normal
            and number <= len(log)
            and k <= commit
            and not repeats
        require status != recovering
        if v > view
            if not state_first
                begin(v)
                log := log[0:commit]
            send GetState(v, commit) to p
        else
            require status == normal and number <= len(log) + 1
            if number == len(log) + 1
                log := log + [op]
                send PrepareOk(v, number) to p
            elif repeats
                send PrepareOk(v, len(log)) to p
            commit := max(commit, k)

    on PrepareOk(v, number) from r
        discard v < view or v == view and status == normal and number <= oks[r]
        require v == view and status == normal
        oks[r] := number
        let prepared = {
                i
                for i in Index
                if i > commit
                and i <= len(log)
                and len({q for q in Replica if q != self and oks[q] >= i}) >= quorum_size() - 1
            }
        if prepared != {}
            commit := max(prepared)
            committed := committed + log[min(len(committed), commit):commit]

    # Also the heartbeat of a primary.
    action TellCommit
        require status == normal and primary(view) == self
        send Commit(view, commit)

    on Commit(v, k) from p
        discard p == self or v < view or v == view and status == normal and k <= commit and not repeats
        require status != recovering
        if v > view
            if not state_first
                begin(v)
                log := log[0:commit]
            send GetState(v, commit) to p
        elif repeats and status == view_change
            send GetState(v, commit) to p           # its StartView was lost
        elif repeats and k > len(log)
            send GetState(v, len(log)) to p         # a Prepare was lost
        else
            require status == normal and k <= len(log)
            commit := max(commit, k)

    # ── section 4.2, view changes ──
    action Timeout
        require view + 1 in View and status != recovering
        view += 1
        status := view_change
        forget_answers()
        send StartViewChange(view)

    on StartViewChange(v) from r
        discard r == self or v < view or v == view and (status == normal or r in heard)
        require status != recovering
        if v > view
            view := v
            status := view_change
            oks := {p: 0 for p in Replica}
            heard := {r}
            joined := {}
            best := none
            send StartViewChange(v)
        else
            heard += {r}
        if len(heard) == quorum_size() - 1
            send DoViewChange(v, Offer(lastNormal, log, commit)) to primary(v)

    on DoViewChange(v, offer) from r
        discard v < view or v == view and (status == normal or r in joined)
        require v == view and status != recovering
        joined += {r}
        best := offer if best == none else better(offer, the(best))
        if len(joined) == quorum_size()
            log := the(best).log
            commit := max(the(best).commit, commit if advances else 0)
            status := normal
            lastNormal := v
            heard := {}
            joined := {}
            best := none
            send StartView(v, log, commit)

    on StartView(v, l, k) from p
        discard p == self or v < view or v == view and status == normal
        require status != recovering
        begin(v)
        log := l
        commit := max(k, commit if advances else 0)
        if len(l) > k
            send PrepareOk(v, len(l)) to p

    # ── section 5.2, state transfer ──
    on GetState(v, number) from r
        discard v < view
        require v == view and status == normal and number <= len(log)
        send NewState(v, number, log[number:], commit) to r

    on NewState(v, number, l, k)
        discard v < view or v == view and status == normal and number + len(l) <= len(log) and k <= commit
        require status != recovering
        require v > view and number <= commit
            or v == view
            and (
                status == normal and number == len(log)
                or repeats and status == view_change and number <= commit
            )
        begin(v)
        log := log[0:number] + l
        commit := max(commit, k)

    # ── section 4.3, recovery ──
    on restart
        if recovers
            status := recovering
            nonce := min(nonce + 1, recoveries)

    action Recover
        require status == recovering
        send Recovery(nonce)

    on Recovery(x) from r
        discard r == self
        require status == normal
        send RecoveryResponse(view, x, Offer(view, log, commit) if primary(view) == self else none) to r

    # The state counts that comes from the primary of the latest view.
    on RecoveryResponse(v, x, state) from r
        discard x < nonce or status != recovering
        joined += {r}
        view := max(view, v)
        if state != none and (best == none or the(state).lastNormal >= the(best).lastNormal)
            best := state
        if len(joined) > f() and best != none and the(best).lastNormal == view
            log := the(best).log
            commit := the(best).commit
            status := normal
            lastNormal := view
            joined := {}
            best := none

def leads(p: Replica) =
    status[p] == normal and primary(view[p]) == p and forall r: Replica. view[r] <= view[p]

# What was committed is in the log of every later primary.
invariant NoLoss:
    forall p: Replica.
        leads(p) implies len(log[p]) >= len(committed) and log[p][0:len(committed)] == committed
invariant Agreement:
    forall r: Replica.
        commit[r] <= len(log[r])
        implies commit[r] <= len(committed) and committed[0:commit[r]] == log[r][0:commit[r]]
reachable CommittedLater:
    max_view == 0 or exists p: Replica. leads(p) and view[p] > 0 and commit[p] == max_ops
liveness Answers: forall p: Replica. leads(p) and log[p] != [] leads_to committed != []

refines replicated_log
    Command = Op
    slots = max_ops
    log = {r: {i: log[r][i] if i < min(commit[r], len(log[r])) else none for i in Position} for r in Replica}

terminal: true

instance small: replicas = 3, Op = 2, max_view = 1, max_ops = 1
    not_checked "Recover", not_checked "on Recovery", not_checked "on RecoveryResponse"
    expect holds
    states 14811 by "TLC"
    orbits 7583 by "TLC with SYMMETRY"

instance two_changes: replicas = 3, Op = 1, max_view = 2, max_ops = 1
    not_checked "Recover", not_checked "on Recovery", not_checked "on RecoveryResponse"
    expect holds
    states 105559 by "TLC"

instance two_ops: replicas = 3, Op = 2, max_view = 2, max_ops = 1
    bound in_flight <= 4
    not_checked "on GetState, on NewState, Recover, on Recovery, on RecoveryResponse"
    expect holds
    states 46545 by "TLC"
    orbits 24201 by "TLC with SYMMETRY"

instance cuts_off: replicas = 3, Op = 1, max_view = 2, max_ops = 1, state_first = false
    expect violates NoLoss
    length 15 by "TLC"

instance longest: replicas = 3, Op = 2, max_view = 2, max_ops = 1, largest_view = false
    bound in_flight <= 4
    expect violates NoLoss
    length 15 by "TLC"

# A primary that nobody deposes eventually commits a request.
instance answers: replicas = 3, Op = 1, max_view = 0, max_ops = 1, fair Replica
    asks Answers
    not_checked "Timeout, on StartViewChange, on DoViewChange, on StartView"
    not_checked "on GetState, on NewState, Recover, on Recovery, on RecoveryResponse"
    expect holds
    states 26 by "TLC"

instance primary_stops: replicas = 3, Op = 1, max_view = 0, max_ops = 1, fault stop(Replica) <= 1
    fair Replica
    asks Answers
    expect violates Answers
    states 104 by "TLC"

# All replicas execute the same commands in the same order. What it forgets in a view change it would execute again.
instance one_log: replicas = 3, Op = 1, max_view = 1, max_ops = 1, advances = true
    asks replicated_log, not_checked "property replicated_log [on steps]"
    not_checked "Recover", not_checked "on Recovery", not_checked "on RecoveryResponse"
    expect holds
    states 7115 by "TLC"

instance taken_back: replicas = 3, Op = 1, max_view = 1, max_ops = 1
    asks replicated_log
    expect violates replicated_log
    states 7213 by "TLC"

# What was lost is sent again, and so are some answers.
instance repeated: replicas = 3, Op = 1, max_view = 1, max_ops = 1, repeats = true, advances = true
    bound in_flight <= 4
    not_checked "Recover", not_checked "on Recovery", not_checked "on RecoveryResponse"
    expect holds
    states 4515 by "TLC"

# Section 4.3: nothing is on disk but the view.
instance no_disk: replicas = 3, Op = 1, max_view = 1, max_ops = 1, recovers = true, recoveries = 1
    fault crash(Replica) <= 1, volatile status, volatile lastNormal, volatile log
    bound in_flight <= 4
    not_checked "on GetState", not_checked "on NewState"
    expect holds
    states 21819 by "TLC"

# The view is not on disk, as in the paper: who has recovered does not know that it took part in a view change.
instance forgotten_view: replicas = 3, Op = 1, max_view = 1, max_ops = 1, recovers = true, recoveries = 1
    fault crash(Replica) <= 2, volatile view, volatile status, volatile lastNormal, volatile log
    bound len({r for r in Replica if status[r] == recovering}) <= 1 and view[0] + nonce[0] == 0 and in_flight <= 7
    expect violates NoLoss
    length 20 by "TLC"

# Two requests in one view, whose messages may overtake each other.
instance two_requests: replicas = 3, Op = 2, max_view = 0, max_ops = 2
    not_checked "Timeout, on StartViewChange, on DoViewChange, on StartView"
    not_checked "on GetState, on NewState, Recover, on Recovery, on RecoveryResponse"
    expect holds
    orbits 351 by "TLC with SYMMETRY"

# With f = 2 a quorum takes two answers. To save states, replicas 3 and 4 are silent.
instance five: replicas = 5, Op = 1, max_view = 1, max_ops = 1
    bound view[3] + view[4] + len(log[3]) + len(log[4]) == 0
    not_checked "Recover", not_checked "on Recovery", not_checked "on RecoveryResponse"
    expect holds
    states 2880 by "TLC"

instance single: replicas = 1, Op = 2, max_view = 0, max_ops = 2, fault crash(Replica) <= 1
    not_checked "on Prepare, on PrepareOk, on Commit"
    not_checked "Timeout, on StartViewChange, on DoViewChange, on StartView"
    not_checked "on GetState, on NewState, Recover, on Recovery, on RecoveryResponse"
    expect holds
    orbits 8 by "TLC with SYMMETRY"

# The nonce tells the answers to one recovery from those to the one before.
instance recovers_twice: replicas = 3, Op = 1, max_view = 0, max_ops = 1, recovers = true, recoveries = 2
    fault crash(Replica) <= 2, volatile status, volatile lastNormal, volatile log
    bound nonce[0] + nonce[2] == 0
    not_checked "Timeout, on StartViewChange, on DoViewChange, on StartView"
    not_checked "on GetState, on NewState"
    expect holds
    states 4244 by "TLC"

# Replica 0 misses a view change and asks for the state, while it or the new primary crashes.
instance transfer: replicas = 3, Op = 1, max_view = 1, max_ops = 1, recovers = true, recoveries = 1
    fault crash(Replica) <= 1, volatile status, volatile lastNormal, volatile log
    bound status[0] != view_change and not sent Recovery and nonce[2] == 0 and nonce[0] + nonce[1] <= lastNormal[2]
    not_checked "on Recovery", not_checked "on RecoveryResponse"
    expect holds
    states 3682 by "TLC"

# Two of four replicas are no quorum, although f = 1.
instance four: replicas = 4, Op = 1, max_view = 1, max_ops = 1
    bound view[3] + commit[3] == 0 and in_flight <= 7
    not_checked "Recover", not_checked "on Recovery", not_checked "on RecoveryResponse"
    expect holds
    states 3951 by "TLC"

# With its disk, a replica continues after a crash in or after a view change.
instance crash: replicas = 2, Op = 1, max_view = 1, max_ops = 1, fault crash(Replica) <= 1
    not_checked "on GetState, on NewState, Recover, on Recovery, on RecoveryResponse"
    expect holds
    states 274 by "TLC"
