protocol id_blocks
    "Nodes lease blocks of ids from an allocator."
sort Node
param block: int
assume block >= 1
var top: int = 0
var next: map Node -> int = {n: 0 for n in Node}
var end: map Node -> int = {n: 0 for n in Node}
var used: set[int] = {}
var clash: bool = false
action Lease(n: Node)
    require next[n] == end[n]
    next[n] := top
    top += block
    end[n] := top
action Draw(n: Node)
    require next[n] < end[n]
    clash := next[n] in used
    used += {next[n]}
    next[n] += 1
invariant Unique: not clash
instance two: Node = 2, block = 2, bound top < 7
