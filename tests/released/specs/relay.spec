protocol relay
    "The words that 0.2.0 added to the language."

sort Node, Job
param first: Node
param rounds: int = 2

import queue as backlog
    Item = Job
    room = 1

network fifo
message Token(job: Job)

var done: int = 0
ghost history: seq[Job] = []

def total(n: 0..3): int = 0 if n == 0 else n + total(n - 1)

action Submit(j: Job)
    require done + len(backlog.items) < rounds
    backlog.put(j)

fair action Finish
    require len(backlog.items) > 0
    history := history + [backlog.items[0]]
    backlog.items := []
    done += 1

process Node
    var holds: bool = self == first
    var tries: 0..1 = 0

    def release()
        holds := false

    fair steps at
        if holds
            action Pass
                choose j in Job, other in Node where other != self
                release()
                send Token(j) to other
        else
            either
                on Token(_)
                    holds := true
            or
                action GiveUp
                    tries := 1

invariant OneHolder: len({n for n in Node if holds[n]}) <= 1 and total(2) == 3
invariant Idle: enabled Finish implies len(backlog.items) == 1
liveness Drained: always eventually len(backlog.items) == 0
recoverable Empty: len(backlog.items) == 0
terminal: true

refines tally
    count = done

scenario two_jobs
    Submit(Job1)
    Finish
    ...
    expect done == 2

impossible scenario finish_first
    Finish

instance small: Node = 2, Job = 1
instance lazy: Node = 2, Job = 1, unfair Finish
    expect violates Drained
instance hidden: Node = 2, Job = 2, hide history, network bag, fault duplication <= 0
