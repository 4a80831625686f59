protocol anomalies
    "Three small services. Each call takes effect at once, as in a serializable database."

type Row = 0..1

var counter: 0..7 = 0
var on_call: set[Row] = {0, 1}
var coins: map Row -> 0..1 = {r: r for r in Row}

action Increment
    counter := (counter + 1) % 8

action Leave(doctor: Row, result: bool)         # if the other doctor stays
    require result == (1 - doctor in on_call)
    if result
        on_call -= {doctor}

action Join(doctor: Row)
    on_call += {doctor}

action Transfer
    coins := {r: 1 - coins[r] for r in Row}

action Total(result: 0..2)
    require result == coins[0] + coins[1]

invariant SomebodyIsOnCall: on_call != {}

instance small:
    expect holds
