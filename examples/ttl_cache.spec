protocol ttl_cache
    "A cache that forgets old entries, and evicts the least recently used one when it is full."

sort Key
param size: int
param ttl: int

var order: seq[Key, size] = []                          # least recently used first
var left: map Key -> 0..ttl = {k: 0 for k in Key}       # seconds until the entry expires
var present: set[Key] = {}

def without(k: Key) = [x for x in order if x != k]

action Put(k: Key)
    let others = without(k)
    if len(others) == size
        left[others[0]] := 0
        order := others[1:] + [k]
    else
        order := others + [k]
    left[k] := ttl
    present := elems(order)

action Get(k: Key)
    if left[k] > 0
        order := without(k) + [k]

action Delete(k: Key)
    order := without(k)
    left[k] := 0
    present -= {k}

action Second
    left := {k: max(left[k] - 1, 0) for k in Key}
    order := [k for k in order if left[k] > 0]
    present := elems(order)

invariant Consistent: forall k: Key. (left[k] > 0) == (k in present)

instance small: Key = 3, size = 2, ttl = 3
    expect holds
