protocol outbox
    "After the events are published, each order has been mailed once."

sort Order

var orders: set[Order] = {}
var mails: map Order -> 0..2 = {o: 0 for o in Order}

action Place(o: Order)
    orders += {o}

action Publish
    mails := {o: 1 if o in orders else 0 for o in Order}

action Restart
    pass

instance one: Order = 1
