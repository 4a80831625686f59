protocol ring_mod

param size: int
param total: int
assume size >= 2

var written: int = 0
var taken: int = 0
var w: int = 0
var r: int = 0

action Put
    require written - taken < size and written < total
    written += 1
    w := (w + 1) % size

action Get
    require taken < written
    taken += 1
    r := (r + 1) % size

invariant Safe: written == taken implies w == r

instance small: size = 3, total = 5
