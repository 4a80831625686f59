protocol epaxos_instances
    "Egalitarian Paxos (Moraru, Andersen and Kaminsky, There Is More Consensus in Egalitarian Parliaments, 2013): many commands that all interfere, and their execution."

sort Command
param n: int = 3                                    # replicas
param rows: int                                     # how many commands each replica may lead
param rounds: int = 0                               # how often each replica may take over an instance
param thrifty: bool = true                          # false: phase 1 asks all, and not only a fast quorum
param merges: bool = true                           # false: a replica does not add what it knows to the dependencies

assume n >= 2 and rows >= 1 and rounds >= 0

type Replica = 0..n - 1
type Number = 0..rows
type Instance = 0..n * rows - 1                     # replica r leads r, r + n, r + 2 * n ...
type Ballot = 0..n * (rounds + 1) - 1               # b > n - 1 belongs to replica b mod n; 0 is the default ballot
type Order = 0..n * rows
record Attributes(command: Command?, order: Order, deps: map Replica -> Number)       # of each replica, so many instances come before
enum Status = pre_accepted, accepted, committed
record Vote(status: Status, ballot: Ballot, attrs: Attributes)
enum Phase = one, two, recovery                     # of a leader: for which answers it waits
record Lead(phase: Phase, asked: set[Replica], heard: set[Replica], same: bool, votes: map Replica -> Vote?)

network set
message PreAccept(i: Instance, b: Ballot, attrs: Attributes)
message PreAcceptOK(i: Instance, b: Ballot, attrs: Attributes)
message Accept(i: Instance, b: Ballot, attrs: Attributes)
message AcceptOK(i: Instance, b: Ballot)
message Commit(i: Instance, attrs: Attributes)
message Prepare(i: Instance, b: Ballot)
message PrepareOK(i: Instance, b: Ballot, vote: Vote?)

def owner(i: Instance): Replica = i % n
def number(i: Instance) = i // n
def majority = n // 2 + 1                           # F + 1 of 2F + 1
def fast_quorum = 2 * (n // 2)                      # 2F
def none_yet() = {r: none for r in Replica}
def union(a: Attributes, b: Attributes) =
    Attributes(a.command, max(a.order, b.order), {r: max(a.deps[r], b.deps[r]) for r in Replica})

process Replica
    durable votes: map Instance -> Vote? = {i: none for i in Instance}
    durable ballots: map Instance -> Ballot = {i: 0 for i in Instance}          # the last one joined
    durable leads: map Instance -> Lead? = {i: none for i in Instance}
    durable known: map Replica -> Number = {r: 0 for r in Replica}  # the instances that this replica knows of
    durable top: Order = 0                          # their highest sequence number
    var silent: set[Replica] = {}                   # who did not answer in time, and was not heard of since
    # What is executed. After a crash it is executed again.
    var log: seq[Command, n * rows] = []
    var done: map Replica -> Number = {r: 0 for r in Replica}
    var reach: map Replica -> map Replica -> Number = {r: {s: 0 for s in Replica} for r in Replica}
    var group: map Replica -> Number = {r: 0 for r in Replica}      # what is executed next: it depends on each other

    def is_committed(i: Instance) = votes[i] != none and the(votes[i]).status == committed
    def phase(i: Instance) = none if leads[i] == none else the(leads[i]).phase
    def merged(i: Instance, a: Attributes) =
        Attributes(
            a.command,
            max(a.order, min(top + 1, n * rows)),
            {r: number(i) if r == owner(i) else max(a.deps[r], known[r]) for r in Replica}
        )
    def told(i: Instance, a: Attributes) =
        {r: max(known[r], number(i) + 1 if r == owner(i) else a.deps[r]) for r in Replica}

    # Phase 1: any replica leads the commands of its clients, and asks a fast quorum for what comes before.
    action Request(c: Command, q: set[Replica])
        require known[self] < rows and self in q and len(q) == fast_quorum
        require q & silent == {} or n - len(silent) < fast_quorum
        let i = self + n * known[self]
        let a = Attributes(c, min(top + 1, n * rows), known)
        votes[i] := Vote(pre_accepted, 0, a)
        leads[i] := Lead(one, q, {self}, true, none_yet())
        top := a.order
        known := told(i, a)
        for r in (q if thrifty else Replica) - {self}
            send PreAccept(i, 0, a) to r

    on PreAccept(i, b, a) from p
        discard p == self
            or b < ballots[i]
            or is_committed(i)
            or votes[i] != none
            and the(votes[i]).ballot == b
        let new = merged(i, a) if merges else a
        ballots[i] := b
        leads[i] := none
        votes[i] := Vote(pre_accepted, b, new)
        top := max(top, new.order)
        known := told(i, new)
        silent -= {p}
        send PreAcceptOK(i, b, new) to p

    # The same answers from a fast quorum commit, in the default ballot; else phase 2 follows, with the union.
    on PreAcceptOK(i, b, a) from r
        discard b < ballots[i] or phase(i) != one or r in the(leads[i]).heard
        let l = the(leads[i])
        let mine = the(votes[i]).attrs
        let same = l.same and (l.heard == {self} or a == mine)
        let heard = l.heard | {r}
        let all = union(a, mine)
        top := max(top, all.order)
        known := told(i, all)
        silent -= {r}
        if len(heard) < (fast_quorum if b == 0 else majority)
            votes[i] := Vote(pre_accepted, b, all)
            leads[i] := Lead(one, l.asked, heard, same, none_yet())
        elif same and b == 0
            votes[i] := Vote(committed, b, all)
            leads[i] := none
            send Commit(i, all)
        else
            votes[i] := Vote(accepted, b, all)
            leads[i] := Lead(two, {}, {self}, true, none_yet())
            send Accept(i, b, all)

    # Phase 2, Paxos-Accept.
    on Accept(i, b, a) from p
        discard p == self
            or b < ballots[i]
            or is_committed(i)
            or votes[i] != none
            and the(votes[i]).ballot == b
            and the(votes[i]).status == accepted
        ballots[i] := b
        leads[i] := none
        votes[i] := Vote(accepted, b, a)
        top := max(top, a.order)
        known := told(i, a)
        send AcceptOK(i, b) to p

    on AcceptOK(i, b) from r
        discard b < ballots[i] or phase(i) != two or r in the(leads[i]).heard
        let heard = the(leads[i]).heard | {r}
        if len(heard) < majority
            leads[i] := Lead(two, {}, heard, true, none_yet())
        else
            votes[i] := Vote(committed, b, the(votes[i]).attrs)
            leads[i] := none
            send Commit(i, the(votes[i]).attrs)

    on Commit(i, a)
        discard is_committed(i)
        votes[i] := Vote(committed, ballots[i], a)
        leads[i] := none
        top := max(top, a.order)
        known := told(i, a)

    # Explicit Prepare: whoever waits for an instance takes it over with a higher ballot.
    action Recover(i: Instance)
        require number(i) < known[owner(i)] and not is_committed(i) and ballots[i] // n < rounds
        let b = (ballots[i] // n + 1) * n + self
        if phase(i) != none
            silent := silent | (the(leads[i]).asked - the(leads[i]).heard)
        ballots[i] := b
        leads[i] := Lead(recovery, {}, {self}, true, {r: votes[i] if r == self else none for r in Replica})
        send Prepare(i, b)

    on Prepare(i, b) from p
        discard b <= ballots[i]
        if phase(i) != none
            silent := silent | (the(leads[i]).asked - the(leads[i]).heard)
        ballots[i] := b
        leads[i] := none
        send PrepareOK(i, b, votes[i]) to p

    on PrepareOK(i, b, vote) from r
        discard b < ballots[i] or phase(i) != recovery or r in the(leads[i]).heard
        let l = the(leads[i])
        let heard = l.heard | {r}
        let answers = {s: vote if s == r else l.votes[s] for s in Replica}
        let seen = {s for s in heard if answers[s] != none}
        let all = {the(answers[s]) for s in seen}
        let followers = {s for s in seen if s != owner(i) and the(answers[s]).ballot == 0}
        if len(heard) < majority
            leads[i] := Lead(recovery, {}, heard, true, answers)
        elif exists x in all. x.status == committed
            choose x in all where x.status == committed
            votes[i] := x
            leads[i] := none
            send Commit(i, x.attrs)
        elif exists x in all. x.status == accepted
            choose x in all
                where x.status == accepted
                and forall y in all. y.status == accepted implies y.ballot <= x.ballot
            votes[i] := Vote(accepted, b, x.attrs)
            leads[i] := Lead(two, {}, {self}, true, none_yet())
            send Accept(i, b, x.attrs)
        elif len(followers) >= n // 2 and seen == followers and len({x.attrs for x in all}) == 1    # they may be of a fast quorum
            choose x in all
            votes[i] := Vote(accepted, b, x.attrs)
            leads[i] := Lead(two, {}, {self}, true, none_yet())
            send Accept(i, b, x.attrs)
        elif all != {}
            choose x in all
            let a = merged(i, x.attrs)
            votes[i] := Vote(pre_accepted, b, a)
            leads[i] := Lead(one, {}, {self}, true, none_yet())
            for s in Replica - {self}
                send PreAccept(i, b, a) to s
        else
            let a = Attributes(none, 0, {s: number(i) if s == owner(i) else 0 for s in Replica})        # a no-op
            votes[i] := Vote(accepted, b, a)
            leads[i] := Lead(two, {}, {self}, true, none_yet())
            send Accept(i, b, a)

    # ── section 4.3.3, execution: what depends on each other, in the order of sequence numbers ──
    def attrs(r: Replica) = the(votes[r + n * done[r]]).attrs       # of the next instance of r
    # What was found so far to come before the next instance of r, or together with it.
    def span(r: Replica) = {s: max(reach[r][s], done[s] + (1 if s == r else 0)) for s in Replica}
    def is_known(v: map Replica -> Number) =
        forall q: Replica. forall k in range(done[q], v[q]). is_committed(q + n * k)
    def before(v: map Replica -> Number) =
        {
            s: max(
                {v[s]}
                | {
                    max({0} | {the(votes[q + n * k]).attrs.deps[s] for k in range(done[q], v[q])})
                    for q in Replica
                }
            )
            for s in Replica
        }
    def size(v: map Replica -> Number) = sum(v[q] for q in Replica)

    action Follow(r: Replica)
        require group == done and done[r] < known[r]
        require is_known(span(r)) and before(span(r)) != span(r)
        reach[r] := before(span(r))

    action Gather(r: Replica)
        require group == done and done[r] < known[r]
        let all = span(r)
        require is_known(all) and before(all) == all
        require forall q: Replica.
                all[q] == done[q] or before(span(q)) == span(q) and size(all) <= size(span(q))
        group := all

    action Execute
        require group != done
        let rest = {r for r in Replica if done[r] < group[r]}
        choose r in rest where forall q in rest. (attrs(r).order, r) <= (attrs(q).order, q)
        let command = attrs(r).command
        if command != none
            log += [the(command)]
        done[r] += 1

def final(r: Replica, i: Instance) = votes[r][i] != none and the(votes[r][i]).status == committed
def next_order(r: Replica, s: Replica) = the(votes[r][s + n * done[r][s]]).attrs.order
def begins_with(l: seq[Command, n * rows], first: seq[Command, n * rows]) =
    len(first) <= len(l) and l[0:len(first)] == first

# What is committed stays so.
step Final: forall r: Replica, i: Instance. final(r, i) implies final(r, i)' and votes'[r][i] == votes[r][i]
# Whoever commits an instance commits it with the same command and dependencies.
invariant Agreement:
    forall r, s: Replica, i: Instance.
        final(r, i) and final(s, i) implies the(votes[r][i]).attrs == the(votes[s][i]).attrs
# Of two commands, one comes before the other, or both depend on each other.
invariant Related:
    forall r: Replica, i, j: Instance.
        i != j
        and final(r, i)
        and final(r, j)
        and the(votes[r][i]).attrs.command != none
        and the(votes[r][j]).attrs.command != none
        implies number(i) < the(votes[r][j]).attrs.deps[owner(i)]
        or number(j) < the(votes[r][i]).attrs.deps[owner(j)]
invariant SameOrder: forall r, s: Replica. begins_with(log[r], log[s]) or begins_with(log[s], log[r])
# Commands that depend on each other are executed in the order of their sequence numbers.
step InSequence:
    forall r, s, q: Replica.
        done'[r][s] > done[r][s] and done[r][q] < group[r][q] implies next_order(r, s) <= next_order(r, q)
step GroupsFinish: forall r: Replica. group'[r] != group[r] implies done[r] == group[r]
reachable AllExecuted: n > 2 or exists r: Replica. len(log[r]) == n * rows
terminal: true

instance small: n = 2, rows = 1, Command = 1
    not_checked "on Accept", not_checked "on AcceptOK"
    not_checked "Related"  # by `run`, in which there are endlessly many pairs of instances
    expect holds
    states 514 by "TLC"

instance recovers: n = 2, rows = 1, Command = 1, rounds = 1
    bound in_flight <= 3
    expect holds
    states 22290 by "TLC"

# A fast quorum of three is any two, and the third has seen other dependencies.
instance asks_all: rows = 1, rounds = 1, Command = 1, thrifty = false
    bound in_flight <= 5 and forall r: Replica. known[r][2] == 0 and ballots[r][0] in {0, 5} and ballots[r][1] == 0 and done[r][1] == 0
    expect violates Agreement
    length 12 by "TLC"

instance blind: n = 2, rows = 1, Command = 2, merges = false
    expect violates Related
    length 7 by "TLC"

# Three replicas and two commands. To save states, only the first is recovered, by replica 2, and
# nothing is executed.
instance three: rows = 1, rounds = 1, Command = 1
    bound in_flight <= 3 and forall r: Replica. known[r][2] == 0 and ballots[r][0] in {0, 5} and ballots[r][1] == 0 and forall s: Replica. group[r][s] == 0 and reach[r][s] == {t: 0 for t in Replica}
    not_checked "Execute, InSequence"
    expect holds
    states 3761 by "TLC"

# Only with five replicas does a quorum take more than one answer. To save states there is one
# command, which replica 1 may recover; replica 4 is silent, and nothing is executed.
instance five: n = 5, rows = 1, rounds = 1, Command = 1
    bound in_flight <= 4 and votes[4][0] == none and ballots[4][0] == 0 and forall r: Replica. ballots[r][0] in {0, 6} and sum(known[r][s] for s in Replica) == known[r][0] and group[r][0] == 0
    not_checked "Follow", not_checked "Execute, InSequence"
    expect holds
    states 1680 by "TLC"

# A recovery is itself recovered. To save states there is one command, and nothing is executed.
instance recovers_twice: rows = 1, rounds = 2, Command = 1
    bound in_flight <= 3 and forall r: Replica. ballots[r][0] in {0, 4, 5, 7} and known[r][1] + known[r][2] == 0 and group[r][0] == 0
    not_checked "Follow", not_checked "Execute, InSequence"
    expect holds
    states 1112 by "TLC"

def executes(r: Replica) = exists s: Replica. group[r][s] > 0 or reach[r][s] != {t: 0 for t in Replica}

# Two commands may depend on each other with different sequence numbers. Only replica 0 executes.
instance cycle: rows = 1, Command = 1
    bound forall r in {1, 2}. not executes(r) and known[r][2] == 0 and not final(r, 0)
    not_checked "on Accept", not_checked "on AcceptOK"
    expect holds
    states 439 by "TLC"

# Replicas 1 and 2 know a second command, so the answers to replica 0 differ.
instance five_differ: n = 5, rows = 1, Command = 1
    bound five_differ_bound()
    not_checked "Execute, InSequence"
    expect holds
    states 772 by "TLC"

def five_differ_bound() =
    not sent PreAccept to 4
    and forall r: Replica.
        known[r][2] + known[r][3] + known[r][4] == 0
        and not executes(r)
        and (r in {1, 2} or votes[r][1] == none)
        and (r == 0 or not final(r, 0))

# With two replicas silent there is no fast quorum, but a majority for a recovery.
instance five_recover: n = 5, rows = 1, rounds = 1, Command = 1
    bound five_recover_bound()
    not_checked "Follow", not_checked "Execute, InSequence"
    expect holds
    states 129 by "TLC"

def five_recover_bound() =
    not sent PreAccept(_, 0, _) to 4
    and forall r: Replica.
        ballots[r][0] in {0, 5}
        and sum(known[r][s] for s in Replica) == known[r][0]
        and not executes(r)
        and (r < 3 or ballots[r][0] == 0 and votes[r][0] == none)

# Replicas 0 and 2 recover an instance with different dependencies, and a third recovery finds both votes.
instance two_accepted: rows = 1, rounds = 2, Command = 1
    bound two_accepted_bound()
    not_checked "on Commit, Follow, Gather, Execute, InSequence"
    expect holds
    states 1532 by "TLC"

def two_accepted_bound() =
    in_flight <= 7
    and known[0][0] <= known[2][2]
    and not sent PreAccept(2, _, _) to 0
    and forall r: Replica.
        ballots[r][0] in {0, 3, 5, 8}
        and ballots[r][2] == 0
        and known[r][1] == 0
        and not executes(r)
        and not final(r, 0)
        and (r == 2 or votes[r][2] == none)

# Replica 0 knows the second instance of replica 1 only as a dependency, and recovers it.
instance no_op: rows = 2, rounds = 1, Command = 1
    bound no_op_bound()
    not_checked "Execute, InSequence"
    expect holds
    states 27 by "TLC"

def no_op_bound() =
    in_flight <= 5
    and not sent PreAccept(_, 0, _) to 0
    and votes[2][4] == none
    and (known[0][0] == 0 or known[1][1] == 2)
    and forall r: Replica.
        (ballots[r][4] == 0 or ballots[r][4] == 3 and final(0, 0))
        and ballots[r][0] + ballots[r][1] == 0
        and known[r][0] <= 1
        and known[r][2] == 0
        and not executes(r)
        and (r == 1 or votes[r][1] == none)
        and (r == 0 or not final(r, 0))

# The no-op depends only on the earlier instance of its owner.
scenario commits_no_op in no_op
    ...
    expect sent Commit(4, Attributes(none, 0, {r: 1 if r == 1 else 0 for r in Replica}))

# Replica 0 finds a dependency of a dependency, which it has not heard of yet.
instance two_rows: n = 2, rows = 2, Command = 1
    bound not executes(1) and not final(1, 0) and not final(1, 2) and known[0][0] <= 1 + done[0][0]
    not_checked "on Accept", not_checked "on AcceptOK"
    expect holds
    states 3362 by "TLC"

# A command and a no-op are independent, and still are executed one after the other.
instance independent: rows = 2, rounds = 1, Command = 1
    bound independent_bound()
    not_checked "Follow"
    expect holds
    states 76 by "TLC"

def independent_bound() =
    not sent PreAccept to 1
    and (known[1][1] == 0 or final(0, 0))
    and forall r: Replica.
        ballots[r][1] in ({0} if r == 1 else {0, 3})
        and ballots[r][0] + ballots[r][4] == 0
        and known[r][0] <= 1
        and known[r][2] == 0
        and not final(r, 4)
        and (r == 1 or votes[r][1] == none or the(votes[r][1]).attrs.command == none)
        and (r == 0 or not executes(r) and not final(r, 0) and not final(r, 1))
