protocol consumer_per_key
    "A broker redelivers until it gets an acknowledgement. The consumer skips the jobs that it has done."
sort Job
message Deliver(job: Job)
message Done(job: Job)
single process Broker
    durable queued: set[Job] = {}
    durable finished: set[Job] = {}
    action Submit(j: Job)
        require j not in queued and j not in finished
        queued += {j}
    action Push(j: Job)
        require j in queued
        send Deliver(j)
    on Done(j)
        queued -= {j}
        finished += {j}
single process Worker
    durable seen: map Job -> bool = {j: false for j in Job}
    durable runs: map Job -> int = {j: 0 for j in Job}
    on Deliver(j)
        if not seen[j]
            seen[j] := true
            runs[j] += 1
        send Done(j)
invariant ExactlyOnce: forall j in finished. runs[j] == 1
instance two: Job = 2, fault crash(Worker) <= 1
