# Empty and one-element collections, and types that have a single value.
protocol empty

sort One
enum Only = alone
type Row = seq[Only, 1]
type Some = set[bool, 1]
type Same = map Only -> Only
type Heap = bag[Only, 2]
record Box(what: One, inside: Heap)
record Nothing()

var heap: bag[One, 2] = {}
var known: set[Only] = {}
var boxes: seq[Box, 1] = []
var said: map Only -> seq[bool, 1] = {x: [] for x in Only}
var pair: (Only, set[set[One]]) = (alone, {})
var nothing: set[Nothing] = {}
var maybe: Heap? = none
var at: 0..5 = 0

action Put(o: One)
    require at == 0
    heap := add(heap, o)
    known += {alone}
    boxes := boxes + [Box(o, {})]
    said[alone] := [at == 0]
    pair := (alone, {{}})
    at := 1

action Take
    require at == 1
    choose o in One where o in heap
    heap := remove(heap, o)
    boxes := []
    nothing := {Nothing()}
    pair := pair with [1] = {{o}}
    at := 2

action Choose
    require at == 2 and heap == {}
    choose s in Row
    choose t in Some
    choose m in Same
    choose h in Heap
    choose e in Nothing
    nothing += {e, Nothing()}
    said[alone] := [len(t) == 1] if len(s) == 1 and m[alone] == alone else []
    maybe := h
    at := 3

action Again(o: One)
    require at == 3 and maybe != none
    known := {}
    heap := add(add(heap, o), o) if len(the(maybe)) == 0 else {}
    at := 4

invariant Small: len(heap) <= 2 and len(boxes) <= 1 and (heap == {} or at != 2)
invariant Sums: sum(count(heap, o) for o in One) + sum(1 for x in elems(boxes)) <= 2
terminal: at == 4

instance one: One = 1
