protocol pay

param dedup: bool = true
param amounts: int = 2

network tcp
message Charge(n: 1..amounts)
message Ok(n: 1..amounts)

single process Shop
    dials Bank

    durable cur: 1..amounts + 1 = 1
    var waiting: bool = false

    fair action Ask
        require not waiting and cur <= amounts
        waiting := true
        send Charge(cur)

    action Timeout
        require waiting
        waiting := false
        close Bank

    fair on Ok(n)
        if n == cur
            cur += 1
            waiting := false

    fair on disconnect(Bank)
        waiting := false

single process Bank
    durable seen: 0..amounts = 0
    durable charged: 0..amounts + 1 = 0

    fair on Charge(n)
        if not dedup or n > seen
            seen := max(seen, n)
            charged := min(charged + 1, amounts + 1)
        send Ok(n)

invariant Once: charged <= seen
invariant Honest: forall n: 1..amounts. sent Ok(n) implies n <= seen
recoverable Done: cur == amounts + 1
terminal: cur == amounts + 1

instance good: amounts = 3, fault disconnect <= 1
    expect holds
instance crashy: fault crash(Bank) <= 1, fault crash(Shop) <= 1
    expect holds
instance bad: dedup = false
    expect violates Once
