protocol lifo_stack
    "A stack, last in first out, as it is without concurrency (Herlihy and Wing, Linearizability, 1990)."

sort Item
param most: int = 1000000    # items that it has at most
param on_top: bool = true    # false: a new item goes to the bottom

var items: seq[Item, most] = []

# An empty stack answers null.
def top = none if items == [] else items[len(items) - 1]

action Push(x: Item)
    require len(items) < most
    items := items + [x] if on_top else [x] + items

action Pop
    choose result in {top}
    if result != none
        items := items[0:len(items) - 1]

action Peek(result: Item?)
    require result == top

step OnlyTheTopChanges: len(items') <= len(items) or items'[0:len(items)] == items
reachable Stacked: exists a, b: Item. a != b and items == [a, b]

scenario last_leaves
    Push(Item1)
    Push(Item2)
    Peek(Item2)
    Pop
    expect items == [Item1]

impossible scenario peeks_at_nothing
    Peek(Item1)

instance two: Item = 2, most = 2
    expect holds
    states 7 by "TLC"

instance queue: Item = 2, most = 2, on_top = false
    expect violates OnlyTheTopChanges
    length 2 by "TLC"
