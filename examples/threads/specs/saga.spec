protocol saga
    "A cancelled trip leaves no booking, in whatever order its requests arrive."

sort Trip

var booked: set[Trip] = {}
var cancelled: set[Trip] = {}

action Book(t: Trip)
    if t not in cancelled
        booked += {t}

action Cancel(t: Trip)
    booked -= {t}
    cancelled += {t}

instance two: Trip = 2
