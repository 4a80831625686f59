protocol charge
    "A till retries a payment on a new connection; the bank deduplicates."
param dedup: bool = true
network tcp
message Pay
message Paid
single process Till
    dials Bank
    var waiting: bool = false
    durable done: bool = false
    fair action Call
        require not waiting and not done
        waiting := true
        send Pay
    action Timeout
        require waiting
        waiting := false
        close Bank
    fair on Paid
        done := true
        waiting := false
        close
    fair on disconnect(Bank)
        waiting := false
single process Bank
    durable seen: bool = false
    durable charged: 0..2 = 0
    fair on Pay
        if not (dedup and seen)
            charged := min(charged + 1, 2)
        seen := true
        send Paid
invariant Once: charged <= 1
invariant Honest: done implies charged >= 1
liveness Charged: eventually charged >= 1
liveness Done: eventually done
recoverable CanFinish: done
terminal: done
instance plain: dedup = true
    asks CanFinish
instance declared: fault disconnect <= 1, fault crash(Bank) <= 1
    backlog 2
    asks CanFinish
instance live: dedup = true
    asks Charged
instance live_declared: fault disconnect <= 1
    backlog 2
    asks Charged
instance impatient: dedup = true
    asks Done
instance twice: dedup = false
    asks CanFinish
instance amnesia: fault crash(Bank) <= 1, volatile seen
    asks CanFinish
