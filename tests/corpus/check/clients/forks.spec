protocol forks

param n: int = 5
param ordered: bool = true
type P = 0..n - 1

var held: map P -> 0..2 = {p: 0 for p in P}
var free: set[P] = P

def first(p: P) = min(p, (p + 1) % n) if ordered else p
def second(p: P) = max(p, (p + 1) % n) if ordered else (p + 1) % n

action One(p: P)
    require held[p] == 0 and first(p) in free
    free -= {first(p)}
    held[p] := 1

action Two(p: P)
    require held[p] == 1 and second(p) in free
    free -= {second(p)}
    held[p] := 2

action Drop(p: P)
    require held[p] == 2
    free += {first(p), second(p)}
    held[p] := 0

action Think
    pass

recoverable Calm: free == P

instance good: n = 10
    expect holds
instance bad: n = 6, ordered = false
    expect violates Calm
