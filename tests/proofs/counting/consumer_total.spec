protocol consumer_total
    "The consumer adds a fee for each new payment to one total."
sort Payment
message Paid(payment: Payment)
single process Gateway
    var issued: set[Payment] = {}
    var published: int = 0
    action Pay(p: Payment)
        require p not in issued
        issued += {p}
        published += 1
        send Paid(p)
single process Ledger
    durable applied: set[Payment] = {}
    durable total: int = 0
    on Paid(p)
        require p not in applied
        applied += {p}
        total += 1
invariant NeverMore: total <= published
instance two: Payment = 2
