protocol mutex
sort P
enum Phase = idle, waiting, inside
var phase: map P -> Phase = {p: idle for p in P}
action Ask(p: P)
    require phase[p] == idle
    phase[p] := waiting
action Enter(p: P)
    require phase[p] == waiting and forall q: P. phase[q] != inside
    phase[p] := inside
action Leave(p: P)
    require phase[p] == inside
    phase[p] := idle
liveness Served: forall p: P. phase[p] == waiting leads_to phase[p] == inside
instance three: P = 3
