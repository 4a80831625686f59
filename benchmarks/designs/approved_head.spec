# Source (from memory): GitHub Security Lab, Preventing pwn requests. A label lets a
# privileged workflow run, but the author can push between review and checkout.
protocol approved_head

network bag

sort Pull, Runner
param pushes: int
param pin_commit: bool = true
assume pushes >= 1

type Commit = 0..pushes
record Job(pull: Pull, commit: Commit)

message Diff(pull: Pull, commit: Commit)
message Approve(pull: Pull, commit: Commit)
message Start(job: Job)
message Fetch(job: Job)
message Tree(job: Job, commit: Commit)
message Passed(job: Job)

ghost executed: set[Job] = {}

single process Forge
    var head: map Pull -> Commit = {p: 0 for p in Pull}
    var queued: set[Job] = {}
    var green: set[Job] = {}
    var merged: set[Pull] = {}

    action Push(p: Pull)
        require p not in merged and head[p] < pushes
        head[p] += 1
        send Diff(p, head[p])

    on Approve(p, c)
        if c == head[p]
            queued += {Job(p, c)}

    action Dispatch(r: Runner)
        choose j in queued
        queued -= {j}
        send Start(j) to r

    on Fetch(j) from r
        send Tree(j, j.commit if pin_commit else head[j.pull]) to r

    on Passed(j)
        green += {j}

    action Merge(p: Pull)
        require Job(p, head[p]) in green
        merged += {p}

single process Maintainer
    var reviewed: set[Job] = {}

    on Diff(p, c)
        choose acceptable in {true, false}
        if acceptable
            reviewed += {Job(p, c)}
            send Approve(p, c)

process Runner
    var job: Job? = none
    var checkout: Commit? = none

    on Start(j)
        require job == none
        job := j
        send Fetch(j)

    on Tree(j, c)
        if job == j
            checkout := c

    action RunWithSecrets
        require job != none and checkout != none
        executed += {Job(job.pull, checkout)}
        send Passed(job)
        job := none
        checkout := none

invariant OnlyReviewedCodeRuns: executed subset reviewed
invariant MergedWasTested: forall p in merged. Job(p, head[p]) in executed

terminal: true

instance good: Pull = 1, Runner = 2, pushes = 2, fault duplication <= 1, fault crash(Runner) <= 1
    expect holds

instance flawed: Pull = 1, Runner = 2, pushes = 2, fault duplication <= 1, fault crash(Runner) <= 1
    pin_commit = false
    expect violates OnlyReviewedCodeRuns
