protocol sinfonia
    "Sinfonia's minitransactions: two-phase commit whose coordinator keeps no log."

# M. K. Aguilera, A. Merchant, M. Shah, A. Veitch and C. Karamanolis, "Sinfonia: a New Paradigm for
# Building Scalable Distributed Systems", SOSP 2007. Each memory node has one item. A minitransaction
# compares all items with none and writes its coordinator's name to them. A busy lock or a forced
# abort makes it retry with a new tid. A repeated request gets the same vote.

sort Coordinator, MemoryNode
param attempts: int
param no_forced_abort: bool = false  # the flaw: a node forgets that recovery made it vote abort

type Attempt = 1..attempts
record Tid(coordinator: Coordinator, attempt: Attempt)
enum Vote = ok, bad_lock, bad_cmp, bad_forced
enum Phase = ready, voting, succeeded, failed

network set
message ExecPrepare(tid: Tid)
message Voted(tid: Tid, vote: Vote)
message Decision(tid: Tid, commit: bool)
message Uncertain(tid: Tid)
message RequestAbort(tid: Tid)
message RecoveryVote(tid: Tid, commit: bool)

process Coordinator
    var phase: Phase = ready
    var attempt: Attempt = 1
    var replies: map MemoryNode -> Vote? = {q: none for q in MemoryNode}

    action Execute
        require phase == ready
        phase := voting
        replies := {q: none for q in MemoryNode}
        send ExecPrepare(Tid(self, attempt))

    on Voted(tid, vote) from q
        if phase == voting and tid.attempt == attempt
            replies[q] := vote

    action Decide
        require phase == voting and forall q: MemoryNode. replies[q] != none
        let commit = forall q: MemoryNode. replies[q] == ok
        send Decision(Tid(self, attempt), commit)
        if commit
            phase := succeeded
        elif bad_cmp in values(replies) or attempt == attempts
            phase := failed
        else
            attempt += 1
            phase := ready

process MemoryNode
    durable item: Coordinator? = none
    durable lock: Tid? = none
    durable voted: map Tid -> Vote? = {t: none for t in Tid}
    durable forced_abort: set[Tid] = {}
    durable outcome: map Tid -> bool? = {t: none for t in Tid}

    on ExecPrepare(tid)
        if voted[tid] == none
            if tid in forced_abort
                voted[tid] := bad_forced
            elif lock != none
                voted[tid] := bad_lock
            else
                lock := tid
                voted[tid] := ok if item == none else bad_cmp
        send Voted(tid, the(voted[tid])) to tid.coordinator

    on Decision(tid, commit)
        if outcome[tid] == none
            outcome[tid] := commit
            if commit
                item := tid.coordinator
            if lock == tid
                lock := none

    action ReportUncertain
        require lock != none
        send Uncertain(the(lock))

    on RequestAbort(tid)
        if voted[tid] == none and not no_forced_abort
            forced_abort += {tid}
        send RecoveryVote(tid, voted[tid] == ok)

single process RecoveryCoordinator
    var recovering: Tid? = none
    var answers: map MemoryNode -> bool? = {q: none for q in MemoryNode}

    on Uncertain(tid)
        require recovering == none
        recovering := tid
        answers := {q: none for q in MemoryNode}
        send RequestAbort(tid)

    on RecoveryVote(tid, commit) from q
        if recovering == tid
            answers[q] := commit

    action Resolve
        require recovering != none and forall q: MemoryNode. answers[q] != none
        send Decision(the(recovering), forall q: MemoryNode. answers[q] == true)
        recovering := none

invariant Atomic:
    forall t: Tid. forall p, q: MemoryNode. not (outcome[p][t] == true and outcome[q][t] == false)
invariant OneWinner: forall a, b: Coordinator. phase[a] == succeeded and phase[b] == succeeded implies a == b
reachable Written: exists c: Coordinator. phase[c] == succeeded and forall q: MemoryNode. item[q] == c

instance small: Coordinator = 2, MemoryNode = 2, attempts = 1
    expect holds

instance flawed: Coordinator = 2, MemoryNode = 2, attempts = 1, no_forced_abort = true
    expect violates Atomic
