protocol fence
sort Node
param top: int
param checks: bool = true
network set
message Write(t: 0..top, n: Node)
var issued: 0..top = 0
var token: map Node -> 0..top = {n: 0 for n in Node}
var seen: 0..top = 0
var writer: Node? = none
var clash: bool = false
action Acquire(n: Node)
    require issued < top
    issued += 1
    token[n] := issued
action Ask(n: Node)
    require token[n] > 0
    send Write(token[n], n)
action Apply(t: 0..top, n: Node)
    require sent Write(t, n)
    require t >= seen or not checks
    if t < seen or (t == seen and writer != n)
        clash := true
    seen := t
    writer := n
invariant NoClash: not clash
terminal: true
instance two: Node = 2, top = 3
instance blind: Node = 2, top = 3, checks = false
