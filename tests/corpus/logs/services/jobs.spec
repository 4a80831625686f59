protocol jobs
sort Job, Worker
enum Status = fresh, queued, running, finished
var status: map Job -> Status = {j: fresh for j in Job}
var busy: map Worker -> Job? = {w: none for w in Worker}
action Submit(j: Job)
    require status[j] == fresh
    status[j] := queued
action Start(j: Job, w: Worker)
    require status[j] == queued and busy[w] == none
    status[j] := running
    busy[w] := j
action Finish(j: Job, w: Worker)
    require busy[w] == j
    status[j] := finished
    busy[w] := none
invariant Busy: forall w: Worker. busy[w] != none implies status[the(busy[w])] == running
terminal: true
instance two: Job = 2, Worker = 2
