protocol timed_lease
    "A client stops using a lease before the server gives it away."
sort Client
param term: int
assume term >= 1
record Lease(holder: Client, until: int)
var now: int = 0
var lease: Lease? = none
var grants: set[Lease] = {}
var valid: map Client -> int = {c: 0 for c in Client}
action Tick
    now += 1
action Grant(c: Client)
    require lease == none or the(lease).until <= now or the(lease).holder == c
    lease := Lease(c, now + term)
    grants += {Lease(c, now + term)}
action Accept
    choose g in grants
    valid[g.holder] := g.until
invariant Exclusive: forall a, b: Client. now < valid[a] and now < valid[b] implies a == b
instance two: Client = 2, term = 2, bound now < 4
