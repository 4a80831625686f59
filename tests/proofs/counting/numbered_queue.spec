protocol numbered_queue
    "A consumer gets consecutive numbers, and credits limit the queue."
param window: int
assume window >= 1
var queue: seq[int] = []
var produced: int = 0
var consumed: int = 0
var gap: bool = false
action Produce
    require produced - consumed < window
    queue := queue + [produced]
    produced += 1
action Consume
    require queue != []
    gap := queue[0] != consumed
    queue := queue[1:]
    consumed += 1
invariant InOrder: not gap
invariant Fits: len(queue) <= window
instance small: window = 2, bound produced < 5
