# An edge cache holds a fixed number of objects, and evicts one of them when a miss finds it full.
# The log shows hits, misses and purges, but omits whether and which object was evicted.
# The planted bug acknowledges a purge without applying it, so that the purged object is served as a hit.
protocol edge_cache

sort Object
param slots: int = 8

var cached: set[Object] = {}

action Hit(o: Object)
    require o in cached

action Miss(o: Object)
    require o not in cached
    if len(cached) < slots
        cached += {o}
    else
        choose victim in cached
        cached := cached - {victim} | {o}

action Purge(o: Object)
    cached -= {o}

invariant Fits: len(cached) <= slots

instance small: Object = 4, slots = 2
