# The edges of a content delivery network fill their caches from an origin, and a purge service
# reports success once every edge has dropped its copy. The flaw is that a purge ignores a fetch
# that is under way, so the old page is cached after the purge has been confirmed.
protocol cdn_purge

sort Edge
param max_version: int
param ignore_open_fetch: bool = false
type Version = 0..max_version

network fifo
message Fetch
message Page(v: Version)
message Changed(v: Version)
message Purge
message Purged

single process Origin
    var version: Version = 0

    action Publish
        require version < max_version
        version += 1
        send Changed(version)

    on Fetch from e
        send Page(version) to e

single process Purger
    var target: Version = 0
    var waiting: set[Edge] = {}
    var confirmed: Version = 0

    on Changed(v)
        require waiting == {}
        target := v
        waiting := Edge
        send Purge

    on Purged from e
        waiting -= {e}
        if waiting == {}
            confirmed := target

process Edge
    var cached: Version? = none
    var fetching: bool = false
    var cacheable: bool = false

    action Miss
        require cached == none and not fetching
        fetching := true
        cacheable := true
        send Fetch

    on Page(v)
        fetching := false
        if cacheable
            cached := v

    on Purge
        cached := none
        if not ignore_open_fetch
            cacheable := false
        send Purged

    action Expire
        require cached != none
        cached := none

invariant NoStalePage: forall e: Edge. cached[e] != none implies cached[e] >= confirmed

instance good: Edge = 3, max_version = 2
    expect holds

instance flawed: Edge = 2, max_version = 2, ignore_open_fetch = true
    expect violates NoStalePage
