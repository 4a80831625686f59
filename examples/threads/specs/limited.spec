protocol limited
    "Only the first `limit` requests are granted."

param limit: int

var granted: 0..limit = 0

action Request(result: bool)
    require result == (granted < limit)
    if result
        granted += 1

instance two: limit = 2
