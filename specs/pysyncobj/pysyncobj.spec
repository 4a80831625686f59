protocol pysyncobj
    "PySyncObj 0.3.17 as it is written (syncobj.py, 2025): Raft, but for acknowledgements without a term and a commit index of its own."

sort Server, Command
param max_term: int
param max_index: int
param starts: bool = false    # servers are not there until they start, and may stop (otherwise all are up from the start)
param clients: bool = false   # clients call; a server that does not lead hands their commands on
param compacts: bool = false  # what is applied may leave the log: it is in a snapshot
param parts: bool = false     # what a follower lacks may come in several messages
param tears: bool = false     # a follower may be killed before it has stored all that it was sent
param broken: bool = false    # a server may be killed in a tick, when it has done a part of it
param refuses: bool = false   # the queue of commands may be full
param max_call: int = 0
param max_queue: int = 0
param max_pieces: int = 0     # so many pieces a long entry may be sent in
param max_taken: int = 0      # so long a part of its log may be that a server is known to have had after its last step

type Term = 0..max_term
type Index = 1..max_index
record Entry(index: Index, term: Term, cmd: Command?)   # cmd none: the no-op that starts a log, and each term
enum Role = follower, candidate, leading
enum Life = absent, up, down
enum Portion = begins, continues, ends
type Call = 0..max_call
record Handed(cmd: Command?, by: Server, request: Call)
record Place(index: Index, term: Term)

network bag
message RequestVote(term: Term, last_index: Index, last_term: Term)
message ResponseVote(term: Term)
message AppendEntries(
    term: Term,
    commit_index: Index,
    entries: seq[Entry, max_index],
    prev_index: Index,
    prev_term: Term
)
message Snapshot(term: Term, commit_index: Index, whole: bool, entries: seq[Entry, max_index])   # whole: its last piece
message Piece(                                                        # of an entry that is too long for one message
    term: Term,
    commit_index: Index,
    entry: Entry,
    portion: Portion,
    number: 0..max_pieces,                                            # which it is
    whole: bool,                                                      # and whether it is the last
    prev_index: Index,
    prev_term: Term
)
message NextIndex(next: 1..max_index + 1, reset: bool, success: bool)   # the acknowledgement
message ApplyCommand(cmd: Command?, request: Call?)
message ApplyCommandResponse(request: Call, place: Place?)            # none: refused

process Server
    durable term: Term = 0
    durable vote: Server? = none
    durable log: seq[Entry, max_index] = [Entry(1, 0, none)]
    durable commit: Index = 1                       # written now and then: after a restart it may be any earlier one
    durable life: Life = absent if starts else up
    durable first: Index = 1                        # where the log begins that is kept; `log` has all entries that ever were
    durable reached: Index = 1                      # the highest index that was applied: a snapshot on disk has no later one
    var loaded: bool = false                        # the snapshot on disk is read, once after each start
    var unmatched: bool = false                     # its commit index was raised by a piece of a snapshot: it may have other entries
    var applied: Index = 1
    var role: Role = follower
    var leader: Server? = none
    var votes: 0..len(Server) = 0
    var next_index: map Server -> 1..max_index + 1 = {p: 1 for p in Server}
    var match_index: map Server -> 0..max_index = {p: 0 for p in Server}

    # Of clients: what they wait for, what others have handed on, how many commands it has handed on itself, and where in the
    # log the commands of its own clients may be.
    var calls: set[Call, max_queue] = {}
    var queue: seq[Handed, max_queue] = []
    var requests: Call = 0
    var places: set[Place, max_queue] = {}

    # Of an entry that comes in pieces: how many there are, the last of them the right ones.
    var pieces: 0..max_pieces = 0
    var piecewise: Entry? = none

    def last_index() = len(log)
    def last_term() = last(log).term
    def copies(i: Index) = 1 + len({p for p in Server if p != self and match_index[p] >= i})

    action Start
        require life == absent
        life := up

    action Stop
        require starts and life == up
        life := down

    # _onTick, its parts in their order: a snapshot is read, with the two entries that it is kept with, ...
    action Load                                     # __loadDumpFile
        require compacts and life == up and not loaded and applied == 1 and last_index() > 1
        choose at in range(first, max(reached, first + 1))
        require at < last_index()
        log := log if at == first else log[0:at + 1]
        first := at
        loaded := true
        applied := at + 1
        commit := min(commit, last_index())

    # ... an election, ...
    action Elect
        require life == up and role != leading and term < max_term
        role := candidate
        leader := none
        term := term + 1
        vote := self
        votes := 1
        for p in Server - {self}
            send RequestVote(term, last_index(), last_term()) to p
        if len(Server) == 1
            require last_index() < max_index
            role := leading
            leader := self
            log := log + [Entry(last_index() + 1, term, none)]

    # ... what is new is committed and applied, ...
    action Work
        require life == up
        if role == leading
            let upto = max(
                    {commit}
                    | {
                        i
                        for i in range(commit + 1, last_index() + 1)
                        if 2 * copies(i) > len(Server) and log[i - 1].term == term
                    }
                )
            if upto > commit
                commit := upto
                decided := decided + log[min(len(decided), upto):upto]
        if commit > applied and first <= applied + 1    # what is not in the log any more is not applied
            applied := commit
            reached := max(reached, applied)
            places := {x for x in places if x.index > commit}

    # ... a leader that hears nothing steps down, ...
    action StepDown
        require life == up and role == leading
        role := follower
        leader := none

    # ... or sends what its followers lack (to those that it is connected to), ...
    def snapshot() = log[0:min(first + 1, last_index())]

    action Part(p: Server)                          # a piece of it, before the last
        require parts and life == up and role == leading and p != self
        if next_index[p] > first
            choose n in range(1, last_index() - next_index[p] + 1)
            let i = next_index[p]
            send AppendEntries(term, commit, log[i - 1:i - 1 + n], i - 1, log[i - 2].term) to p
            next_index[p] := i + n
        else
            choose whole in {false, last_index() > first}
            send Snapshot(term, commit, whole, snapshot()) to p
            if whole
                next_index[p] := first + 2

    action SendPiece(p: Server)                     # of the next entry; with the first, it counts as sent
        require max_pieces > 0 and life == up and role == leading and p != self
        choose number in range(1, max_pieces + 1)
        let i = next_index[p] if number == 1 else next_index[p] - 1
        require first < i and i <= last_index()
        choose portion in {begins} if number == 1 else {continues, ends}
        choose whole in {false, portion == ends}
        send Piece(term, commit, log[i - 1], portion, number, whole, i - 1, log[i - 2].term) to p
        next_index[p] := i + 1

    action Replicate
        require life == up and role == leading
        choose to in subsets(Server - {self})
        let late = {p for p in to if next_index[p] <= first}
        choose whole in subsets(late) where whole == {} or last_index() > first
        for p in to
            if p in late
                send Snapshot(term, commit, p in whole, snapshot()) to p
            else
                send AppendEntries(
                    term,
                    commit,
                    log[next_index[p] - 1:last_index()],
                    next_index[p] - 1,
                    log[next_index[p] - 2].term
                ) to p
        next_index := {
                p: first + 2 if p in whole else last_index() + 1 if p in to - late else next_index[p]
                for p in Server
            }

    # ... and takes commands: a leader those of its clients, and those that others have handed on.
    action Append(cmd: Command, handed: Server?)
        require life == up and role == leading and last_index() < max_index
        log := log + [Entry(last_index() + 1, term, cmd)]
        if handed != none
            require len(queue) > 0 and queue[0].by == handed and queue[0].cmd == cmd
            send ApplyCommandResponse(queue[0].request, Place(last_index(), term)) to queue[0].by
            queue := queue[1:]
        elif clients
            places += {Place(last_index(), term)}

    action Serve                                    # Append of what was handed on first, whatever that is
        require tears and life == up and role == leading and last_index() < max_index and len(queue) > 0
        log := log + [Entry(last_index() + 1, term, queue[0].cmd)]
        send ApplyCommandResponse(queue[0].request, Place(last_index(), term)) to queue[0].by
        queue := queue[1:]

    # A server that is killed in a tick may have done a part of it: a leader has taken commands of those that its log has then, ...
    action Take(all: seq[Entry, max_taken])
        require broken
            and life == up
            and role == leading
            and len(all) > 0
            and forall i in indices(all). all[i].index == all[0].index + i
        require all[0].index <= last_index() + 1 and last_index() < last(all).index
        let new = all[last_index() + 1 - all[0].index:len(all)]
        require forall e in elems(new). e.term == term and e.cmd != none
        log := log + new

    # ... and what it said may be any of what belongs to the tick, without what belongs before it.
    action Utter(p: Server, i: Index, n: 0..max_index)
        require broken and life == up and role == leading and p != self
        require i >= next_index[p] and i > first and i + n <= last_index() + 1
        send AppendEntries(term, commit, log[i - 1:i - 1 + n], i - 1, log[i - 2].term) to p

    action UtterPiece(p: Server, i: Index)
        require broken and max_pieces > 0 and life == up and role == leading and p != self
        require i >= next_index[p] and i > first and i <= last_index()
        choose number in range(1, max_pieces + 1)
        choose portion in {begins} if number == 1 else {continues, ends}
        choose whole in {false, portion == ends}
        send Piece(term, commit, log[i - 1], portion, number, whole, i - 1, log[i - 2].term) to p

    action UtterSnapshot(p: Server)
        require broken and life == up and role == leading and p != self and next_index[p] <= first
        choose whole in {false, last_index() > first}
        send Snapshot(term, commit, whole, snapshot()) to p

    action UtterCommand(cmd: Command, request: Call?)
        require broken and clients and life == up and role != leading and leader != none
        require request == none or the(request) > requests
        send ApplyCommand(cmd, request) to the(leader)

    action UtterAnswer(place: Index?)
        require broken and life == up and (place != none) == (role == leading)
        choose h in elems(queue)
        require place == none or (the(place) <= last_index() and h.cmd == log[the(place) - 1].cmd)
        send ApplyCommandResponse(h.request, none if place == none else Place(the(place), term)) to h.by

    action HandOn(cmd: Command, waits: bool)
        require clients and life == up and role != leading and leader != none and requests < max_call
        if waits
            requests += 1
        send ApplyCommand(cmd, requests if waits else none) to the(leader)

    action Refuse
        require life == up and role != leading and len(queue) > 0
        send ApplyCommandResponse(queue[0].request, none) to queue[0].by
        queue := queue[1:]

    # ... and drops what a snapshot has, but for its last two entries.
    action Compact                                  # __tryLogCompaction
        require compacts and life == up
        choose at in range(first, applied)
        first := at

    action TakeCall(c: Call)
        require clients and c not in calls and len(calls) < max_queue
        calls += {c}

    action Answer(c: Call)
        require life == up and c in calls
        calls -= {c}

    # __onMessageReceived
    on RequestVote(t, index, of) from p
        require life == up
        if t > term
            term := t
            vote := none
            role := follower
            leader := none
        if role != leading and t == term and vote == none and (of, index) >= (last_term(), last_index())
            vote := p
            send ResponseVote(t) to p

    on ResponseVote(t) from _
        require life == up
        if role == candidate and t == term
            votes += 1
            if 2 * votes > len(Server)              # __onBecomeLeader
                require last_index() < max_index
                choose to in subsets(Server - {self})
                role := leading
                leader := self
                let noop = last_index() + 1
                let of = last_term()
                log := log + [Entry(noop, term, none)]
                match_index := {p: 0 for p in Server}
                next_index := {p: noop + 1 if p in to else noop for p in Server}
                for p in to
                    send AppendEntries(term, commit, [Entry(noop, term, none)], noop - 1, of) to p

    on AppendEntries(t, committed, entries, prev, of) from p
        require life == up
        if t >= term
            leader := p
            role := follower
            if t > term
                term := t
                vote := none
            if prev > last_index() or prev < first
                send NextIndex(last_index() + 1, true, false) to p
            elif log[prev - 1].term != of
                send NextIndex(prev, true, false) to p
            else
                choose stored in range(0 if tears else len(entries), len(entries) + 1)
                unmatched := false
                log := log[0:prev] + entries[0:stored]  # what stands after prev goes, even if it is the same
                if stored == len(entries)
                    send NextIndex(last_index() + 1, false, true) to p
                commit := max(min(commit, last_index()), min(committed, last_index()))

    on Piece(t, committed, entry, portion, number, whole, prev, of) from p
        require life == up
        if t >= term
            leader := p
            role := follower
            if t > term
                term := t
                vote := none
            let fits = number == pieces + 1 and piecewise == entry
            if portion == begins
                piecewise := entry
                pieces := 1
                send NextIndex(last_index() + 1, false, false) to p
            elif portion == continues
                pieces := number if fits else 0
                if piecewise != none                # otherwise there is nothing that it could be added to: an exception
                    send NextIndex(last_index() + 1, false, false) to p
            elif not (fits and whole)               # it cannot be read: an exception
                pieces := number if fits else 0
            else
                pieces := 0
                piecewise := none
                if prev > last_index() or prev < first
                    send NextIndex(last_index() + 1, true, false) to p
                elif log[prev - 1].term != of
                    send NextIndex(prev, true, false) to p
                else
                    choose stored in range(0 if tears else 1, 2)
                    unmatched := false
                    log := log[0:prev] + [entry][0:stored]
                    if stored == 1
                        send NextIndex(last_index() + 1, false, true) to p
                    commit := max(min(commit, last_index()), min(committed, last_index()))

    on Snapshot(t, committed, whole, entries) from p
        require life == up
        if t >= term
            leader := p
            role := follower
            if t > term
                term := t
                vote := none
            choose installed in {false, whole}      # not if a piece of it is missing
            if installed
                log := entries
                first := last_index() - 1
                applied := last_index()
                reached := max(reached, applied)
                send NextIndex(last_index() + 1, false, true) to p
            unmatched := not installed and (unmatched or commit < min(committed, last_index()))
            commit := max(min(commit, last_index()), min(committed, last_index()))

    on NextIndex(i, reset, success) from p
        require life == up
        if role == leading
            if success and match_index[p] < i - 1
                match_index[p] := i - 1
                next_index[p] := i
            elif reset
                next_index[p] := i

    on ApplyCommand(cmd, request) from p
        require life == up and len(queue) < max_queue
        choose full in {false, refuses}
        if request != none                          # otherwise it is like one of its own clients'
            if full
                send ApplyCommandResponse(the(request), none) to p
            else
                queue := queue + [Handed(cmd, p, the(request))]

    on ApplyCommandResponse(_request, place) from _
        require life == up
        if place != none and the(place).index > applied
            places += {the(place)}

    on restart
        require life != absent
        life := up
        choose c in range(1, commit + 1)
        commit := c

ghost decided: seq[Entry, max_index] = [Entry(1, 0, none)]    # whatever a leader has ever called committed, crash or not

invariant OneLeader:
    forall a, b: Server. role[a] == leading and role[b] == leading and term[a] == term[b] implies a == b
invariant CommittedAgree:
    forall a, b: Server.
        commit[a] <= commit[b] and not unmatched[a] and not unmatched[b]
        implies log[a][0:commit[a]] == log[b][0:commit[a]]
invariant CommitsWhatMatches:
    forall a, b: Server.
        unmatched[a] and commit[a] <= commit[b] and not unmatched[b]
        implies log[a][0:commit[a]] == log[b][0:commit[a]]
invariant CommittedStays:
    forall l: Server.
        role[l] == leading and term[l] >= last(decided).term
        implies len(decided) <= len(log[l]) and log[l][0:len(decided)] == decided
invariant KnowsItself: forall a: Server. role[a] == leading implies leader[a] == a
step LeaderKeepsTerm: forall a: Server. role[a] == leading and term'[a] > term[a] implies role'[a] == follower
step LaterTermFreesVote:
    forall a: Server. term'[a] > term[a] and leader'[a] not in {none, a} implies vote'[a] == none
step StartsAsFollower:
    forall a: Server. life[a] != up and life'[a] != life[a] implies life'[a] == up and role'[a] == follower
step StoppedIsIdle:
    forall a: Server.
        life[a] != up and life'[a] != up
        implies election_state(a)' == election_state(a)
        and log_state(a)' == log_state(a)
        and client_state(a)' == client_state(a)
        and calls[a] subset calls'[a]

def election_state(a: Server) = (term[a], vote[a], role[a], leader[a], votes[a])
def log_state(a: Server) = (log[a], commit[a], first[a], applied[a], next_index[a], pieces[a])
def client_state(a: Server) = (queue[a], requests[a], places[a])

reachable Committed: exists a: Server. commit[a] >= min(3, max_index)
terminal: exists a: Server. life[a] == down

# All features together have too many states, so each instance leaves many actions out, and says so with
# `not_checked "action"`. Its declared count guards the others. `spectrace check -v` names the idle ones.

instance election: Server = 2, Command = 1, max_term = 1, max_index = 3
    bound in_flight <= 2
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    states 5099 by "TLC"
    orbits 2551 by "TLC"

instance handed_on: Server = 2, Command = 1, max_term = 1, max_index = 3, starts = true, clients = true
    tears = true
    max_call = 1
    max_queue = 1
    bound in_flight <= 1
    not_checked "on Snapshot", not_checked "CommitsWhatMatches"
    expect holds
    states 57573 by "TLC"
    orbits 28791 by "TLC"

instance forgets: Server = 3, Command = 1, max_term = 1, max_index = 2, fault crash(Server) <= 1
    volatile term, volatile vote
    bound in_flight <= 4
    expect violates OneLeader
    length 7 by "TLC"

instance compacted: Server = 2, Command = 1, max_term = 1, max_index = 3, compacts = true, parts = true
    bound in_flight <= 2
    not_checked "action", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    states 33989 by "TLC"
    orbits 16996 by "TLC"

instance premature: Server = 3, Command = 1, max_term = 2, max_index = 3, compacts = true
    bound in_flight <= 2
    expect violates CommitsWhatMatches
    length 16 by "TLC"

instance pieced: Server = 2, Command = 1, max_term = 1, max_index = 3, max_pieces = 2
    bound in_flight <= 1
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    states 4811 by "TLC"
    orbits 2406 by "TLC"

instance in_a_tick: Server = 2, Command = 1, max_term = 1, max_index = 3, compacts = true, broken = true
    bound in_flight <= 2
    not_checked "action", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    states 321321 by "TLC"
    orbits 160662 by "TLC"

instance pieces_in_a_tick: Server = 2, Command = 1, max_term = 1, max_index = 3, broken = true, max_pieces = 1
    max_taken = 1
    bound in_flight <= 1
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    states 2057 by "TLC"
    orbits 1029 by "TLC"

instance in_a_call: Server = 2, Command = 1, max_term = 1, max_index = 3, clients = true, broken = true
    max_call = 1
    max_queue = 1
    bound in_flight <= 1
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    states 64665 by "TLC"
    orbits 32334 by "TLC"

instance restarted: Server = 2, Command = 1, max_term = 1, max_index = 3, compacts = true, starts = true
    parts = true
    broken = true
    max_pieces = 1
    max_taken = 2
    fault crash(Server) <= 1
    bound in_flight <= 1
    not_checked "action", not_checked "CommitsWhatMatches"
    expect holds
    states 116613 by "TLC"

instance two_terms: Server = 2, Command = 1, max_term = 2, max_index = 3, compacts = true, max_pieces = 2
    bound in_flight <= 1
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    states 115477 by "TLC"

instance single: Server = 1, Command = 2, max_term = 2, max_index = 4, starts = true, broken = true
    max_taken = 2
    fault crash(Server) <= 1
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "LaterTermFreesVote"
    expect holds
    states 739 by "TLC"

instance lost_entries: Server = 1, Command = 1, max_term = 2, max_index = 4, compacts = true
    fault crash(Server) <= 1
    expect violates CommittedStays
    length 7 by "TLC"

scenario takes_commands in single
    Server1: Start
    Server1: Elect
    Server1: Take([Entry(3, 1, Command1), Entry(4, 1, Command2)])
    expect len(log[Server1]) == 4

# ── narrow instances: each bound leads the search to rules that only long behaviours reach ──

def keeps_role(a: Server) = (vote[a] == a) == (role[a] != follower)     # until it learns of a later term

instance four: Server = 4, Command = 1, max_term = 1, max_index = 2
    bound in_flight == 0 or in_flight' <= in_flight
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    orbits 2299 by "TLC with SYMMETRY"

instance late_votes: Server = 3, Command = 1, max_term = 2, max_index = 2, max_pieces = 1
    bound late_votes_bound()
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower"
    expect holds
    orbits 11417 by "TLC with SYMMETRY"

def late_votes_bound() =
    in_flight <= (1 if sent AppendEntries else 3 if sent Piece or sent NextIndex else 4)
    and forall a: Server. role[a] == leading implies term[a] == 2

instance only_pieces: Server = 2, Command = 1, max_term = 1, max_index = 3, max_pieces = 3, tears = true
    bound in_flight <= 1 and not sent AppendEntries
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower, StoppedIsIdle"
    expect holds
    orbits 742 by "TLC with SYMMETRY"

impossible scenario acknowledges_incomplete_entry in only_pieces
    ...
    Server1 receives Piece(_, _, _, ends, _, false, _, _)
    expect sent NextIndex

impossible scenario skips_piece in only_pieces
    ...
    expect pieces[Server1] == 1
    Server1 receives Piece(_, _, _, ends, 3, _, _, _)
    expect sent NextIndex

# A server stops only while the network is empty, so a message that it sent afterwards would change the count.
instance refused: Server = 2, Command = 2, max_term = 1, max_index = 3, starts = true, clients = true
    broken = true, refuses = true, tears = true, max_call = 1, max_queue = 1
    bound refused_bound() and (life' == life or in_flight == 0)
    not_checked "action", not_checked "CommitsWhatMatches"
    expect holds
    orbits 4582 by "TLC with SYMMETRY"

def refused_bound() =
    in_flight <= 1
    and forall a: Server.
        keeps_role(a)
        and (calls[a] == {} or in_flight == 0 and term[a] == 0)
        and (len(log[a]) == 1 or role[a] == leading or requests[a] == 0 and life[a] == up)

scenario answers_call in refused
    Server1: Start
    Server1: TakeCall(1)
    Server1: Answer(1)
    expect calls[Server1] == {}

scenario serves_queue in refused
    ...
    Server1: Serve

impossible scenario confuses_senders in refused
    ...
    Server1: Append(_, Server1)

impossible scenario confuses_commands in refused
    ...
    expect queue[Server1] == [Handed(Command1, Server2, 1)]
    Server1: Append(Command2, Server2)

instance lagging: Server = 3, Command = 1, max_term = 1, max_index = 3, starts = true, compacts = true
    parts = true, broken = true, max_pieces = 1
    bound lagging_bound() and (life' == life or in_flight == 0)
    not_checked "action", not_checked "CommitsWhatMatches"
    expect holds
    orbits 4838 by "TLC with SYMMETRY"

# One candidate. Only the leader compacts, and one server may stop.
def lagging_bound() =
    in_flight <= (2 if (forall a: Server. leader[a] == none) else 1)
    and len({a for a in Server if vote[a] == a}) <= 1
    and len({a for a in Server if life[a] == down}) <= 1
    and forall a: Server.
        keeps_role(a)
        and not loaded[a]
        and pieces[a] == 0
        and (role[a] == leading or applied[a] == 1 or first[a] > 1)

scenario completes_snapshot in lagging
    ...
    Server1: Part
    expect sent Snapshot(_, _, true, _)

impossible scenario sends_compacted_entry in lagging
    ...
    expect first[Server1] == 2
    Server1: UtterPiece(_, 2)

instance reloaded: Server = 2, Command = 1, max_term = 1, max_index = 4, compacts = true
    fault crash(Server) <= 1
    bound reloaded_bound()
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower"
    expect holds
    orbits 4129 by "TLC with SYMMETRY"

# Only the follower compacts, and only a heartbeat is delayed.
def reloaded_bound() =
    in_flight <= (2 if sent AppendEntries(1, 1, [], 2, 1) else 1)
    and forall a: Server.
        keeps_role(a)
        and (role[a] == follower or first[a] == 1 and not loaded[a])
        and (len(log[a]) < 4 or in_flight <= 1)

instance stale_reset: Server = 2, Command = 1, max_term = 1, max_index = 4, compacts = true, max_pieces = 2
    fault loss(AppendEntries) <= 1
    bound stale_reset_bound()
    not_checked "action", not_checked "StartsAsFollower"
    expect holds
    orbits 1598 by "TLC with SYMMETRY"

# Only the leader compacts, before the last entry, and only a rejection is delayed.
def stale_reset_bound() =
    in_flight <= (2 if sent NextIndex(2, true, false) else 1)
    and forall a: Server.
        keeps_role(a)
        and not loaded[a]
        and (role[a] == leading or first[a] == 1 and applied[a] == 1)
        and (len(log[a]) < 4 or exists b: Server. first[b] == 2)
        and (sent Piece from a implies len(log[a]) == 4)

instance stale_leader: Server = 3, Command = 1, max_term = 2, max_index = 3, compacts = true, max_pieces = 1
    fault loss(RequestVote) <= 2
    bound stale_leader_bound() and (in_flight == 0 or in_flight' <= in_flight)
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower"
    expect holds
    orbits 2103 by "TLC with SYMMETRY"

# After a commit, a server without entries starts term 2, which the others do not learn.
def stale_leader_bound() =
    (in_flight <= 1 or sent RequestVote)
    and forall a: Server.
        (term[a] == 2 or keeps_role(a))
        and not loaded[a]
        and (role[a] == leading or applied[a] == 1)
        and (term[a] < 2 or vote[a] == a and len(log[a]) == 1 and exists b: Server. commit[b] == 3)
        and (sent Piece to a implies term[a] == 2)

instance deposed: Server = 3, Command = 1, max_term = 2, max_index = 3, compacts = true, max_pieces = 2
    fault loss(RequestVote) <= 2
    bound deposed_bound() and (in_flight == 0 or in_flight' <= in_flight)
    not_checked "action", not_checked "CommitsWhatMatches", not_checked "StartsAsFollower"
    expect holds
    orbits 10828 by "TLC with SYMMETRY"

# The leader of term 1 replicates nothing. It keeps its no-op until it installs a snapshot.
def deposed_bound() =
    (in_flight <= 1 or sent RequestVote and not sent ResponseVote)
    and not sent AppendEntries(1, _, _, _, _)
    and not sent Piece(1, _, _, _, _, _, _, _)
    and forall a: Server.
        keeps_role(a)
        and not unmatched[a]
        and not loaded[a]
        and (term[a] < 2 or exists b: Server. last(log[b]).term == 1 or role[b] == follower and first[b] > 1)
        and (last(log[a]).term == 1 implies len(log[a]) == 2 and vote[a] in {a, none})
        and (role[a] == leading or applied[a] == 1 or first[a] > 1)
        and (sent Piece to a implies last(log[a]).term == 1)
