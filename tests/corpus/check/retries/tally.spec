protocol tally
    "A ghost counts how often a job has run, on a set network."
sort Worker
param guards: bool = true
message Job
message Done
single process Boss
    var started: bool = false
    var finished: set[Worker] = {}
    fair action Start
        require not started
        started := true
        send Job
    fair on Done from w
        finished += {w}
process Worker
    var ran: bool = false
    ghost runs: 0..2 = 0
    fair on Job
        if not (guards and ran)
            runs := min(runs + 1, 2)
        ran := true
        send Done
invariant Once: forall w: Worker. runs[w] <= 1
liveness Ends: eventually finished == Worker
terminal: finished == Worker
instance three: Worker = 3
instance again: Worker = 2, guards = false
