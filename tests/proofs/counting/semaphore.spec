protocol semaphore
    "A counting semaphore."
sort Thread
param permits: int
assume permits >= 1
enum Place = outside, waiting, inside, leaving
var free: int = permits
var at: map Thread -> Place = {t: outside for t in Thread}
action Ask(t: Thread)
    require at[t] == outside
    at[t] := waiting
action Acquire(t: Thread)
    require at[t] == waiting and free > 0
    free -= 1
    at[t] := inside
action Finish(t: Thread)
    require at[t] == inside
    at[t] := leaving
action Release(t: Thread)
    require at[t] == leaving
    free += 1
    at[t] := outside
invariant Limit: len({t for t in Thread if at[t] == inside}) <= permits
instance three: Thread = 3, permits = 2
