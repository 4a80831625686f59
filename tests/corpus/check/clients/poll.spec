protocol poll

param top: int = 2

network tcp
message Fetch
message Config(v: 0..top)

single process Agent
    dials Store

    var busy: bool = false
    durable have: 0..top = 0

    fair action Poll
        require not busy
        busy := true
        send Fetch

    fair on Config(v)
        have := v
        busy := false
        close

    fair on disconnect(Store)
        busy := false

single process Store
    durable version: 0..top = 0

    action Publish
        require version < top
        version += 1

    fair on Fetch
        send Config(version)

invariant NotAhead: have <= version
invariant Wire: forall v: 0..top. sent Config(v) implies v <= version
step Monotone: have' >= have
liveness Fresh: eventually always have == version

instance good: top = 3, fault disconnect <= 2, fault crash(Store) <= 1
    expect holds
instance forget: fault crash(Store) <= 1, volatile version
    expect violates Wire
