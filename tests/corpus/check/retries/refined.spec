protocol refined
    "A till retries a payment on a new connection; the bank deduplicates."
param dedup: bool = true
network tcp
message Pay
message Paid
single process Till
    dials Bank
    var waiting: bool = false
    durable done: bool = false
    action Call
        require not waiting and not done
        waiting := true
        send Pay
    var closes: 0..3 = 0
    action Timeout
        require waiting and closes < 3
        closes += 1
        waiting := false
        close Bank
    on Paid
        done := true
        waiting := false
        close
    on disconnect(Bank)
        waiting := false
single process Bank
    durable seen: bool = false
    durable charged: 0..2 = 0
    on Pay
        if not (dedup and seen)
            charged := min(charged + 1, 2)
        seen := true
        send Paid
invariant Once: charged <= 1
invariant Honest: done implies charged >= 1
terminal: done
refines once
    count = charged
    told = done
instance good: fault disconnect <= 1, fault crash(Bank) <= 1
