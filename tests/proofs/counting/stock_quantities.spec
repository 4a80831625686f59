protocol stock_quantities
    "Carts reserve several items each."
sort Cart
param supply: int
assume supply >= 0
var available: int = supply
var held: map Cart -> int = {c: 0 for c in Cart}
var sold: int = 0
action Reserve(c: Cart, n: 1..2)
    require available >= n
    available -= n
    held[c] += n
action Abandon(c: Cart)
    available += held[c]
    held[c] := 0
action Buy(c: Cart)
    sold += held[c]
    held[c] := 0
invariant NotOversold: sold <= supply
instance two: Cart = 2, supply = 3
