protocol tickets

sort T

var next: int = 0
var serving: int = 0
var mine: map T -> int = {t: -1 for t in T}
var inside: set[T] = {}
ghost entries: int = 0

action Take(t: T)
    require mine[t] == -1
    mine[t] := next
    next += 1

action Enter(t: T)
    require mine[t] == serving and t not in inside
    inside += {t}
    entries += 1

action Leave(t: T)
    require t in inside
    inside -= {t}
    mine[t] := -1
    serving += 1

invariant Mutex: len(inside) <= 1
invariant Count: entries == serving + len(inside)

instance bounded: T = 5
    bound next <= 30
    expect holds
instance hidden: T = 4, hide entries
    bound next <= 12
    expect holds
