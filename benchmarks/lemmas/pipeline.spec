protocol pipeline
    "Items pass through two queues in order."
sort Item
var input: seq[Item] = []
var first: seq[Item] = []
var second: seq[Item] = []
var output: seq[Item] = []
action Put(x: Item)
    input := input + [x]
    first := first + [x]
action Move
    require first != []
    second := second + [first[0]]
    first := first[1:]
action Get
    require second != []
    output := output + [second[0]]
    second := second[1:]
invariant InOrder: starts_with(input, output)
instance two: Item = 2, bound len(input) <= 3
