protocol countdown_lease

sort Client
param ttl: int
param horizon: int
assume ttl >= 1

var now: int = 0
var expires: int = 0
var timer: map Client -> int = {c: 0 for c in Client}

action Tick
    require now < horizon
    now += 1
    timer := {c: max(timer[c] - 1, 0) for c in Client}

action Grant(c: Client)
    require now >= expires
    expires := now + ttl
    timer[c] := ttl

invariant Safe: forall a, b: Client. timer[a] > 0 and timer[b] > 0 implies a == b

instance small: Client = 2, ttl = 2, horizon = 5
