protocol seqlock
    "A reader retries unless the version was even, and the same before and after it has read."
sort Reader, Value
param first: Value
enum Writing = resting, opened, half, full
enum Reading = idle, begun, has_left, has_both, done
var version: int = 0
var writer: Writing = resting
var left: Value = first
var right: Value = first
var at: map Reader -> Reading = {r: idle for r in Reader}
var seen: map Reader -> int = {r: 0 for r in Reader}
var a: map Reader -> Value = {r: first for r in Reader}
var b: map Reader -> Value = {r: first for r in Reader}
action Open
    require writer == resting
    version += 1
    writer := opened
action WriteLeft(v: Value)
    require writer == opened
    left := v
    writer := half
action WriteRight
    require writer == half
    right := left
    writer := full
action Close
    require writer == full
    version += 1
    writer := resting
action Begin(r: Reader)
    require at[r] == idle
    seen[r] := version
    at[r] := begun
action ReadLeft(r: Reader)
    require at[r] == begun
    a[r] := left
    at[r] := has_left
action ReadRight(r: Reader)
    require at[r] == has_left
    b[r] := right
    at[r] := has_both
action Validate(r: Reader)
    require at[r] == has_both
    at[r] := done if seen[r] % 2 == 0 and seen[r] == version else idle
invariant NotTorn: forall r: Reader. at[r] == done implies a[r] == b[r]
instance two: Reader = 2, Value = 2, bound version <= 4
