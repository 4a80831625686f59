protocol pending_ids
    "No more requests are open than the limit allows."
param limit: int
assume limit >= 1
var open: set[int] = {}
var started: int = 0
var finished: int = 0
action Start
    require started - finished < limit
    open += {started}
    started += 1
action Finish
    choose i in open
    open -= {i}
    finished += 1
invariant Limited: len(open) <= limit
instance small: limit = 2, bound started < 5
