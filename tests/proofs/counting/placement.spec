protocol placement
sort Pod, Host
param room: int
assume room >= 1
var size: map Pod -> int = {p: 0 for p in Pod}
var place: map Pod -> Host? = {p: none for p in Pod}
var free: map Host -> int = {h: room for h in Host}
action Bind(p: Pod, h: Host, n: 1..room)
    require place[p] == none and n <= free[h]
    size[p] := n
    place[p] := h
    free[h] -= n
action Evict(p: Pod)
    require place[p] != none
    free[the(place[p])] += size[p]
    place[p] := none
invariant Sane: forall h: Host. free[h] <= room
instance small: Pod = 3, Host = 2, room = 2
