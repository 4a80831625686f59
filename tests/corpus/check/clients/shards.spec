protocol shards

sort Shard
param top: int = 6
param step2: bool = false

network bag
message Add

process Shard
    var n: 0..2 = 0

    action Bump
        require n < 2
        n += 1
        send Add
        if step2
            send Add

single process Sum
    var acc: 0..top = 0

    on Add
        require acc + (2 if step2 else 1) <= top
        acc += 2 if step2 else 1

refines abs_counter
    total = acc

invariant Below: step2 or acc <= sum(n[s] for s in Shard)
terminal: true

instance good: Shard = 5, top = 10
    expect holds
instance bad: Shard = 3, step2 = true
    expect violates abs_counter
