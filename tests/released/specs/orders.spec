protocol orders

sort Order
enum Status = fresh, held, paid, expired
var status: map Order -> Status = {o: fresh for o in Order}

action Hold(o: Order)
    require status[o] == fresh
    status[o] := held

action Pay(o: Order)
    require status[o] == held
    status[o] := paid

action Expire(o: Order)
    require status[o] == held
    status[o] := expired

step PaidStays: forall o: Order. status[o] == paid implies status'[o] == paid
terminal: forall o: Order. status[o] in {paid, expired}
instance two: Order = 2
