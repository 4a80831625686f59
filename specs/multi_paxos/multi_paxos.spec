protocol multi_paxos
    "A replicated log by Multi-Paxos (Lamport, Paxos Made Simple, 2001, section 3), as processes."

# Each slot of the log is one instance of the consensus algorithm of section 2, and a ballot is a
# proposal number. Each process has the paper's rules first, in its order, and then its extensions.

sort Acceptor, Replica, Command
param slots: int
param proposers: int = 2
param ballots: int = proposers                      # proposer p owns p, p + proposers, p + 2 * proposers ...
param window: int = slots                           # the paper's alpha: how many commands a leader may get ahead
param phase_1_quorum: int = len(Acceptor) // 2 + 1
param phase_2_quorum: int = len(Acceptor) // 2 + 1

type Proposer = 0..proposers - 1
type Ballot = 0..ballots - 1
type Slot = 0..slots - 1
record Entry(command: Command?)                     # none: the no-op that fills a gap
record Vote(bal: Ballot, entry: Entry)              # an accepted proposal
quorum Quorum1(q) of Acceptor where len(q) >= phase_1_quorum
quorum Quorum2(q) of Acceptor where len(q) >= phase_2_quorum
enum Phase = idle, preparing, leading

network set
message Prepare(bal: Ballot)                        # one prepare request for all slots
message Promise(acc: Acceptor, bal: Ballot, votes: map Slot -> Vote?)
message Accept(bal: Ballot, slot: Slot, entry: Entry)
message Accepted(acc: Acceptor, bal: Ballot, slot: Slot)
message Decide(slot: Slot, entry: Entry)

process Proposer
    durable ballot: Ballot? = none                  # the highest ballot that it has tried (section 2.5)
    var phase: Phase = idle
    var promises: set[Acceptor] = {}
    var best: map Slot -> Vote? = {s: none for s in Slot}           # the highest-numbered proposals in the promises
    var next: 0..slots = 0                          # the first free slot
    var entries: map Slot -> Entry? = {s: none for s in Slot}       # proposed and not yet known to be chosen
    var accepted: map Slot -> set[Acceptor] = {s: {} for s in Slot}

    # Phase 1 (a): select a new ballot, and send one prepare request for all slots (sections 2.2 and 3).
    action Begin
        let b = self if ballot == none else the(ballot) + proposers
        require b in Ballot
        ballot := b
        phase := preparing
        forget_ballot()
        next := known
        send Prepare(b)

    def forget_ballot()
        promises := {}
        best := {s: none for s in Slot}
        entries := {s: none for s in Slot}
        accepted := {s: {} for s in Slot}

    # Phase 2 (a): with promises from a majority, propose in each slot the value of the
    # highest-numbered proposal that they report, and fill the gaps with no-ops (section 3).
    on Promise(acc, bal, votes)
        require phase == preparing and bal == ballot and acc not in promises
        promises += {acc}
        for s in {s for s in Slot if votes[s] != none and s >= known}
            if best[s] == none or the(votes[s]).bal > the(best[s]).bal
                best[s] := votes[s]
        if promises in Quorum1
            next := max({known} | {s + 1 for s in Slot if best[s] != none and highest_vote})
            for s in range(known, next)
                entries[s] := Entry(none) if best[s] == none else the(best[s]).entry
                send Accept(bal, s, the(entries[s]))
            phase := leading
            promises := {}
            best := {s: none for s in Slot}

    # Phase 2 (a) in a free slot: propose a client's command, at most alpha commands ahead (section 3).
    action Propose(c: Command)
        require phase == leading and next in Slot and within_window()
        let e = Entry(c)
        entries[next] := e
        send Accept(the(ballot), next, e)
        next += 1

    def within_window() = forall s: Slot. entries[s] != none implies s + window > next

    # Learning a chosen value: the leader is the distinguished learner, and informs the others (section 2.3).
    on Accepted(acc, bal, slot)
        require phase == leading and bal == ballot and entries[slot] != none and acc not in accepted[slot]
        accepted[slot] += {acc}
        if accepted[slot] in Quorum2
            send Decide(slot, the(entries[slot]))
            entries[slot] := none
            accepted[slot] := {}

    # ---- Option `repeats`: retransmit an accept request (section 3)

    action Again(s: Slot)
        require repeats and phase == leading and entries[s] != none
        send Accept(the(ballot), s, the(entries[s]))

    # ---- Extension `reported`: a new leader skips the executed slots, and an old one may resign

    var known: Known = 0                            # how many slots some replica has executed; 0 without the extension

    action Resign
        require reported > 0 and phase != idle
        phase := idle
        forget_ballot()

    on Executed(first)
        require first > known
        known := first

process Acceptor
    durable promised: Ballot? = none                # none is below every ballot
    durable votes: map Slot -> Vote? = {s: none for s in Slot}

    # Phase 1 (b): promise to accept no lower ballot, and report the highest-numbered accepted proposals.
    on Prepare(bal)
        require bal > promised
        promised := bal
        send Promise(self, bal, votes)

    # Phase 2 (b): accept a proposal, unless a higher ballot has been promised.
    on Accept(bal, slot, entry)
        require bal >= promised
        promised := bal
        votes[slot] := Vote(bal, entry)
        send Accepted(self, bal, slot)

process Replica
    durable log: seq[Entry, slots] = []             # the executed commands

    # The state machine executes a command after all earlier ones (section 3).
    on Decide(slot, entry)
        require slot == len(log) or skips_gap(entry)
        log := log + [entry]

    # ---- Extension `asks`: a replica that has missed a decision asks the others for it

    action Miss
        require asks and len(log) in Slot
        send Ask(len(log))

    on Ask(slot)
        require slot < len(log)
        for s in range(slot, min(len(log), slot + told))
            send Decide(s, log[s])

    # ---- Extension `reported`

    action Report
        require reported > 0 and len(log) in Known
        send Executed(len(log))

    # ---- The bug `in_order` = false

    def skips_gap(entry: Entry) = not in_order and len(log) < slots and entry not in elems(log)

# Options, extensions and known bugs.
param highest_vote: bool = true                     # false, a bug: a new leader ignores the reported proposals
param asks: bool = true                             # false: replicas do not ask for missed decisions
param told: int = 1                                 # the most decisions in the reply to one `Ask`
param reported: int = 0                             # up to which length replicas report their logs; 0: never
param repeats: bool = false                         # true: a leader retransmits accept requests
param in_order: bool = true                         # false, a bug: a replica executes decisions as they arrive

assume slots >= 1 and proposers >= 1 and ballots >= proposers and told >= 1 and reported >= 0

type Known = 0..reported

message Ask(slot: Slot)                             # a replica has missed the decision
message Executed(first: Known)                      # a replica has executed all slots before this one

def chosen(s: Slot, e: Entry) =
    exists b: Ballot, q: Quorum2. sent Accept(b, s, e) and forall a in q. sent Accepted(a, b, s)

invariant Agreement: forall s: Slot, d, e: Entry. chosen(s, d) and chosen(s, e) implies d == e
invariant OneEntryPerBallot:
    forall b: Ballot, s: Slot, d, e: Entry. sent Accept(b, s, d) and sent Accept(b, s, e) implies d == e
# A decided value has been accepted by a quorum.
invariant DecidedByMajority: forall s: Slot, e: Entry. sent Decide(s, e) implies chosen(s, e)
invariant ExecutedIsChosen: forall r: Replica, s in indices(log[r]). chosen(s, log[r][s])
invariant Prefix: forall r, q: Replica. len(log[r]) <= len(log[q]) implies log[q][0:len(log[r])] == log[r]
step Final: forall r: Replica. len(log[r]) <= len(log'[r]) and log'[r][0:len(log[r])] == log[r]
# A new leader has filled a gap with a no-op, where there can be one.
reachable GapFilled:
    min(slots, min(window, proposers)) == 1 or exists b: Ballot, s: Slot. sent Accept(b, s, Entry(none))
reachable AllExecuted: forall r: Replica. len(log[r]) == slots
liveness Executed: eventually forall r: Replica. len(log[r]) == slots

refines replicated_log
    log = {r: {s: log[r][s].command if s < len(log[r]) else none for s in Slot} for r in Replica}

terminal: forall p: Proposer. ballot[p] != none and the(ballot[p]) + proposers not in Ballot

instance small: Acceptor = 2, Replica = 1, Command = 2, slots = 2
    expect holds
    states 116584 by "TLC"
    orbits 30372 by "TLC with SYMMETRY"

instance three_acceptors: Acceptor = 3, Replica = 1, Command = 2, slots = 1
    expect holds
    states 77410 by "TLC"
    orbits 7498 by "TLC with SYMMETRY"

instance catching_up: Acceptor = 3, Replica = 2, Command = 1, slots = 2, proposers = 1, repeats = true
    expect holds
    states 10930 by "TLC"
    orbits 1840 by "TLC with SYMMETRY"

instance acceptor_crash: Acceptor = 3, Replica = 1, Command = 2, slots = 1, asks = false
    fault crash(Acceptor) <= 1
    expect holds
    states 77410 by "TLC"
    orbits 7498 by "TLC with SYMMETRY"

instance proposer_crash: Acceptor = 2, Replica = 1, Command = 2, slots = 1, ballots = 4, asks = false
    fault crash(Proposer) <= 1
    expect holds
    states 247190 by "TLC"
    orbits 66778 by "TLC with SYMMETRY"

instance fills_freely: Acceptor = 2, Replica = 1, Command = 2, slots = 2, highest_vote = false
    expect violates Agreement
    length 16 by "TLC"

instance minority: Acceptor = 3, Replica = 1, Command = 2, slots = 1, phase_1_quorum = 1
    expect violates Agreement
    length 12 by "TLC"

instance amnesia: Acceptor = 3, Replica = 1, Command = 2, slots = 1, asks = false, fault crash(Acceptor) <= 1
    volatile promised, volatile votes
    expect violates Agreement
    length 17 by "TLC"

instance out_of_order: Acceptor = 2, Replica = 1, Command = 2, slots = 2, in_order = false
    expect violates ExecutedIsChosen
    length 12 by "TLC"

# A command is eventually executed as long as a majority of the acceptors is alive.
instance one_stops: Acceptor = 3, Replica = 1, Command = 1, slots = 1, proposers = 1, asks = false
    fault stop(Acceptor) <= 1, fair Proposer, fair Acceptor, fair Replica
    asks Executed
    expect holds
    states 548 by "TLC"

instance two_stop: Acceptor = 3, Replica = 1, Command = 1, slots = 1, proposers = 1, asks = false
    fault stop(Acceptor) <= 2, fair Proposer, fair Acceptor, fair Replica
    asks Executed
    expect violates Executed
    states 959 by "TLC"

# All replicas execute the same commands in the same order.
instance one_log: Acceptor = 2, Replica = 2, Command = 2, slots = 1, asks = false
    asks replicated_log, not_checked "property replicated_log [on steps]"
    expect holds
    states 846 by "TLC"

# A new leader skips the slots that a replica has executed, and an old one resigns.
instance reported: Acceptor = 2, Replica = 1, Command = 1, slots = 2, reported = 2, asks = false
    expect holds
    states 97788 by "TLC"

# Only with three ballots can a quorum report two different votes, of which the highest must win.
# To save states, a ballot begins after the one before has proposed, only a quorum answers it, and
# ballot 0 gets one vote.
instance three_ballots: Acceptor = 3, Replica = 1, Command = 2, slots = 1, proposers = 3, asks = false
    bound forall b: Ballot. (b > 0 and sent Prepare(b) implies sent Accept(b - 1, _, _)) and len({a for a in Acceptor if sent Promise(a, b, _)}) <= 2 and len({a for a in Acceptor if sent Accepted(a, b, _)}) <= min(b + 1, 2)
    expect holds
    orbits 28364 by "TLC with SYMMETRY"

# The leader waits for one command to be chosen before it proposes the next.
instance narrow_window: Acceptor = 1, Replica = 1, Command = 1, slots = 3, proposers = 1, window = 1
    told = 2, reported = 1
    expect holds
    states 912 by "TLC"
