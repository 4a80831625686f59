protocol paxos_commit
    "Paxos Commit (Gray and Lamport, Consensus on Transaction Commit, 2006, section 4)."

sort RM, Acceptor                               # resource managers; 2F + 1 acceptors
enum RMState = working, prepared, committed, aborted
enum Vote = yes, no                             # the paper's Prepared and Aborted: an instance of Paxos for each RM chooses one
param leaders: int = 1                          # beside the initial one, the transaction manager
param quorum_size: int = len(Acceptor) // 2 + 1
param free_value: Vote = no                     # what a leader proposes where no acceptor reports a vote
param highest_vote: bool = true                 # false: it proposes that everywhere

assume leaders >= 1

type Leader = 1..leaders                        # leader b owns ballot b
type Ballot = 0..leaders                        # ballot 0 has no phase 1: each RM proposes its own vote (section 4.1)
record Accepted(bal: Ballot, vote: Vote)
quorum Quorum(q) of Acceptor where len(q) >= quorum_size
enum Phase = idle, preparing, proposed, done

# Phases 1a, 1b and 2b, and 2a but for ballot 0, are of all instances at once: the paper's bundles (section 4.2).
network set
message Phase1a(bal: Ballot)
message Phase1b(acc: Acceptor, bal: Ballot, accepted: map RM -> Accepted?)
message Vote2a(rm: RM, vote: Vote)              # phase 2a of ballot 0
message Phase2a(bal: Ballot, votes: map RM -> Vote)
message Phase2b(acc: Acceptor, bal: Ballot, votes: map RM -> Vote)
message Commit
message Abort

process RM
    durable rm_state: RMState = working

    action Prepare
        require rm_state == working
        rm_state := prepared
        send Vote2a(self, yes)

    action ChooseToAbort
        require rm_state == working
        rm_state := aborted
        send Vote2a(self, no)

    on Commit
        require rm_state != committed
        rm_state := committed

    on Abort
        require rm_state != aborted
        rm_state := aborted

process Acceptor
    durable promised: Ballot = 0
    durable accepted: map RM -> Accepted? = {r: none for r in RM}

    on Phase1a(bal)
        require bal > promised
        promised := bal
        send Phase1b(self, bal, accepted)

    # The bundle goes when there is a vote of every RM.
    on Vote2a(rm, vote)
        require promised == 0 and accepted[rm] == none
        accepted[rm] := Accepted(0, vote)
        if forall r: RM. accepted[r] != none
            send Phase2b(self, 0, {r: the(accepted[r]).vote for r in RM})

    on Phase2a(bal, votes)
        let new = {r: Accepted(bal, votes[r]) for r in RM}
        require bal >= promised and exists r: RM. accepted[r] != new[r]
        promised := bal
        accepted := new
        send Phase2b(self, bal, votes)

# The initial leader only needs to learn what ballot 0 chooses.
single process TM
    var heard: set[Acceptor] = {}
    var announced: bool = false

    on Phase2b(acc, bal, votes)
        require not announced and bal == 0 and acc not in heard
        heard += {acc}
        if heard in Quorum
            announced := true
            heard := {}
            if exists r: RM. votes[r] == no
                send Abort
            else
                send Commit

# Another leader takes over when it has waited long enough for the outcome: at any time, that is.
process Leader
    durable phase: Phase = idle
    var heard: set[Acceptor] = {}
    var best: map RM -> Accepted? = {r: none for r in RM}           # the highest among the reported votes

    action TakeOver
        require phase == idle
        phase := preparing
        send Phase1a(self)

    on Phase1b(acc, bal, accepted)
        require phase == preparing and bal == self and acc not in heard
        heard += {acc}
        for r in RM
            if accepted[r] != none and (best[r] == none or the(accepted[r]).bal > the(best[r]).bal)
                best[r] := accepted[r]
        if heard in Quorum
            let votes = {r: the(best[r]).vote if highest_vote and best[r] != none else free_value for r in RM}
            phase := proposed
            heard := {}
            best := {r: none for r in RM}
            send Phase2a(self, votes)

    on Phase2b(acc, bal, votes)
        require phase == proposed and bal == self and acc not in heard
        heard += {acc}
        if heard in Quorum
            phase := done
            heard := {}
            if exists r: RM. votes[r] == no
                send Abort
            else
                send Commit

invariant Consistent: not exists a, b: RM. rm_state[a] == aborted and rm_state[b] == committed
invariant OneOutcome: not (sent Commit and sent Abort)
invariant AllWilling: sent Commit implies forall r: RM. sent Vote2a(r, yes)
step Stable: forall r: RM. rm_state[r] in {committed, aborted} implies rm_state'[r] == rm_state[r]
reachable Committed: forall r: RM. rm_state[r] == committed
reachable Aborted: forall r: RM. rm_state[r] == aborted
liveness Decided: eventually forall r: RM. rm_state[r] in {committed, aborted}

# No step leads back, so that without deadlock every behaviour ends here: with an outcome, which whoever is up can receive.
terminal: sent Commit or sent Abort

refines atomic_commit
    prepared = {r for r in RM if rm_state[r] == prepared}
    committed = {r for r in RM if rm_state[r] == committed}
    aborted = {r for r in RM if rm_state[r] == aborted}
    stopped = {}

instance small: RM = 2, Acceptor = 3
    expect holds
    states 68829 by "TLC"
    orbits 7425 by "TLC with SYMMETRY"

# It does not block, whoever of these stops.
instance leader_stops: RM = 2, Acceptor = 3, fault stop(TM) <= 1
    expect holds
    states 137658 by "TLC"
    orbits 14850 by "TLC with SYMMETRY"

instance acceptor_stops: RM = 2, Acceptor = 3, fault stop(Acceptor) <= 1
    expect holds
    states 275316 by "TLC"
    orbits 27390 by "TLC with SYMMETRY"

instance manager_stops: RM = 2, Acceptor = 3, fault stop(RM) <= 1
    expect holds
    states 206487 by "TLC"
    orbits 20748 by "TLC with SYMMETRY"

# The correct version of `amnesia`.
instance acceptor_crash: RM = 2, Acceptor = 3, fault crash(Acceptor) <= 1
    expect holds
    states 137658 by "TLC"
    orbits 14850 by "TLC with SYMMETRY"

# More acceptors stop than the F that 2F + 1 are for.
instance two_acceptors_stop: RM = 2, Acceptor = 3, fault stop(Acceptor) <= 2
    expect deadlock
    length 7 by "TLC"

instance commits_freely: RM = 2, Acceptor = 3, free_value = yes
    expect violates AllWilling
    length 9 by "TLC"

instance aborts_anyway: RM = 2, Acceptor = 3, highest_vote = false
    expect violates OneOutcome
    length 17 by "TLC"

instance small_quorum: RM = 2, Acceptor = 3, quorum_size = 1
    expect violates OneOutcome
    length 10 by "TLC"

instance amnesia: RM = 2, Acceptor = 3, fault crash(Acceptor) <= 1, volatile promised, volatile accepted
    expect violates OneOutcome
    length 18 by "TLC"

# Everybody learns the outcome though the transaction manager may stop, which blocks two-phase commit ...
instance nonblocking: RM = 1, Acceptor = 3, fair RM, unfair ChooseToAbort, fair Acceptor, fair Leader
    asks Decided
    expect holds
    states 6705 by "TLC"

# ... but not if the other leaders stop, too.
instance no_leader: RM = 1, Acceptor = 3, fair RM, unfair ChooseToAbort, fair Acceptor
    asks Decided
    expect violates Decided
    states 6705 by "TLC"

instance atomic: RM = 1, Acceptor = 3, fair RM, unfair ChooseToAbort, fair Acceptor, fair Leader
    asks atomic_commit
    expect holds
    states 6705 by "TLC"

# Only with three ballots can a quorum report two different votes, of which the highest must win.
# To save states, the second leader begins after the first has proposed, only a quorum answers each,
# and ballot 0 gets one vote.
instance three_ballots: RM = 1, Acceptor = 3, leaders = 2
    bound (sent Phase1a(2) implies sent Phase2a(1, _)) and forall b: Ballot. len({a for a in Acceptor if sent Phase1b(a, b, _)}) <= 2 and len({a for a in Acceptor if sent Phase2b(a, b, _)}) <= min(b + 1, 2)
    expect holds
    orbits 12274 by "TLC with SYMMETRY"

# Two leaders take over in either order, and each counts only the promises for its own ballot.
instance two_leaders: RM = 1, Acceptor = 1, leaders = 2
    expect holds
    states 321 by "TLC"
