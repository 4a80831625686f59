# A runtime in the style of Charm++ ends a job when two successive polls of all workers report the
# same totals, with as many tasks received as sent. The flaw is to trust a single balanced poll,
# in which a task that was missed as sent cancels out one that was missed as received.
protocol quiescence_waves

sort Worker
param root: Worker
param max_tasks: int
param single_wave: bool = false

record Totals(spawned: int, taken: int)

network bag
message Task
message Poll
message Report(out: int, back: int)

process Worker
    var busy: bool = self == root
    var tasks_sent: 0..max_tasks = 0
    var tasks_received: int = 0

    action Spawn(w: Worker)
        require busy and w != self and tasks_sent < max_tasks
        tasks_sent += 1
        send Task to w

    on Task
        busy := true
        tasks_received += 1

    action Finish
        require busy
        busy := false

    # A worker answers only when it has nothing to do.
    on Poll
        require not busy
        send Report(tasks_sent, tasks_received)

single process Detector
    var polling: bool = false
    var answered: set[Worker] = {}
    var wave: Totals = Totals(0, 0)
    var previous: Totals? = none
    var announced: bool = false

    action StartWave
        require not polling and not announced
        polling := true
        send Poll

    on Report(out, back) from w
        answered += {w}
        wave := Totals(wave.spawned + out, wave.taken + back)

    action EndWave
        require polling and answered == Worker
        if wave.spawned == wave.taken and (single_wave or previous == wave)
            announced := true
        previous := wave
        wave := Totals(0, 0)
        answered := {}
        polling := false

invariant ReallyQuiet: announced implies not sent Task and forall w: Worker. not busy[w]

terminal: announced

instance good: Worker = 3, max_tasks = 1
    expect holds

instance flawed: Worker = 2, max_tasks = 1, single_wave = true
    expect violates ReallyQuiet
