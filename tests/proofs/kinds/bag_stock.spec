protocol bag_stock

sort Item
param cap: int
assume cap >= 1

var shelf: map Item -> int = {i: cap for i in Item}
var carts: bag[Item] = {}
var sold: map Item -> int = {i: 0 for i in Item}

action Pick(i: Item)
    require shelf[i] > 0
    shelf[i] -= 1
    carts := add(carts, i)

action Pay(i: Item)
    require i in carts
    carts := remove(carts, i)
    sold[i] += 1

invariant Safe: forall i: Item. sold[i] <= cap

instance small: Item = 2, cap = 2
