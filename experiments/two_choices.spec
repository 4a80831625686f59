protocol two_choices
    "The supermarket model: a job joins the shortest of d random queues (Mitzenmacher, 2001)."

param n: int                                    # servers
param d: 1..2 = 2
type Server = 1..n

network bag
message Job
message Done

single process Dispatcher
    var length: map Server -> int = {s: 0 for s in Server}
    var jobs: int = -50 * n                     # the first ones only fill the queues
    var services: int = 0                       # that the jobs wait for, including their own

    action Arrive
        choose first in Server, second in Server
        let s = second if d == 2 and length[second] < length[first] else first
        length[s] += 1
        jobs += 1
        if jobs > 0
            services += length[s]
        send Job to s

    on Done from s
        length[s] -= 1

process Server
    on Job
        send Done

instance fifty: n = 50
