protocol habits
record Stop  #!
var q: seq[0..2] = []
var m: map bool -> 0..2 = {b: 0 for b in bool}
invariant A: filter(lambda x: x > 0, q) == q  #!
invariant B: q[::-1] == q  #!
invariant C: len(set(q)) == len(q)
invariant D: sum(m.values()) < 3
invariant E: forall (a, b, c) in zip(q, q). a == b  #!
invariant F: m[1:] == q  #!
instance main:
