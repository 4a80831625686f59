protocol tickets
var sold: 0..3 = 0
action Buy(result: 0..3)
    require result == sold
    sold := min(sold + 1, 3)
