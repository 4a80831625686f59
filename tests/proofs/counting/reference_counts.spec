protocol reference_counts
    "An object is freed when its count reaches zero."
sort Object, Client
var refs: map Object -> int = {o: 0 for o in Object}
var holds: map Client -> set[Object] = {c: {} for c in Client}
var freed: set[Object] = {}
action Acquire(c: Client, o: Object)
    require o not in freed and o not in holds[c]
    holds[c] += {o}
    refs[o] += 1
action Release(c: Client, o: Object)
    require o in holds[c]
    holds[c] -= {o}
    refs[o] -= 1
    if refs[o] == 0
        freed += {o}
invariant NoUseAfterFree: forall c: Client, o: Object. o in holds[c] implies o not in freed
instance two: Object = 2, Client = 2
