protocol stock
sort Order
param count: int
var free: 0..count = count
var held: set[Order] = {}
action Reserve(o: Order)
    require o not in held and free > 0
    held += {o}
    free -= 1
action Cancel(o: Order)
    require o in held
    held -= {o}
    free += 1
instance small: Order = 3, count = 2
