protocol waves

sort Item
record Wave(items: set[Item], urgent: bool)

var shelf: set[Item] = Item
var cart: set[Item] = {}
var belt: seq[Wave] = []
var shipped: set[Item] = {}
var twice: bool = false

action Pick(i: Item)
    require i in shelf
    shelf -= {i}
    cart += {i}

action Seal(u: bool)
    require cart != {}
    belt += [Wave(cart, u)]
    cart := {}

action Ship
    require len(belt) > 0
    twice := twice or belt[0].items & shipped != {}
    shipped += belt[0].items
    belt := belt[1:]

invariant Once: not twice

instance small: Item = 3
