protocol retries
sort Job
param most: int
enum State = waiting, running, dead, done
var state: map Job -> State = {j: waiting for j in Job}
var left: map Job -> 0..most = {j: most for j in Job}
var runs: map Job -> 0..most = {j: 0 for j in Job}
assume most > 0
action Run(j: Job)
    require state[j] == waiting
    state[j] := running
    runs[j] += 1
action Fail(j: Job)
    require state[j] == running
    left[j] -= 1
    state[j] := dead if left[j] == 0 else waiting
action Succeed(j: Job)
    require state[j] == running
    state[j] := done
invariant Tried: forall j: Job. state[j] == dead implies runs[j] == most
terminal: true
instance two: Job = 2, most = 3
