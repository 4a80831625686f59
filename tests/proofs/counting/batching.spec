protocol batching
sort Item
var accepted: seq[Item] = []
var buffer: seq[Item] = []
var flight: seq[Item] = []
var disk: seq[Item] = []
action Accept(x: Item)
    accepted += [x]
    buffer += [x]
action Flush
    require flight == [] and buffer != []
    flight := buffer
    buffer := []
action Land
    require flight != []
    disk += flight
    flight := []
action Retry
    buffer := flight + buffer
    flight := []
invariant Ordered: starts_with(accepted, disk)
instance small: Item = 2
    bound len(accepted) <= 3
