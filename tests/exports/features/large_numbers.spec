# Ranges beyond 32 bits, in which only 32-bit values are reached.
protocol large_numbers

type Purses = 0..1
type Amount = -1000000000000..1000000000000
record Purse(of: Purses, holds: Amount)
var balance: map Purses -> Amount = {x: 2000000000 * x for x in Purses}
var last: Purse = Purse(0, 0)
var low: Amount = -2147483646

action Move(d: Purses)
    require balance[1] > 1999999998
    balance[d] := balance[d] - 1 if d == 1 else balance[d] + 1
    last := Purse(d, balance[d])
    low := low - 1 if low > -2147483647 else low

invariant Sum: balance[0] + balance[1] <= 2000000000 + 3
terminal: balance[1] == 1999999998

instance one:
    bound balance[0] <= 2
