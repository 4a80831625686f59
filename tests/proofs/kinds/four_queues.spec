protocol four_queues

sort Job
param top: int
var given: seq[Job] = []
var sendq: seq[Job] = []
var wire: seq[Job] = []
var recvq: seq[Job] = []
var done: seq[Job] = []

action Put(j: Job)
    require len(given) < top
    given += [j]
    sendq += [j]

action Tx
    require sendq != []
    wire += [sendq[0]]
    sendq := sendq[1:]

action Rx
    require wire != []
    recvq += [wire[0]]
    wire := wire[1:]

action Get
    require recvq != []
    done += [recvq[0]]
    recvq := recvq[1:]

invariant Safe: starts_with(given, done)

instance small: Job = 2, top = 4
