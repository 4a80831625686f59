protocol fees

param funds: int
assume funds >= 0
record Pay(gross: int, net: int, fee: int)

var wallet: int = funds
var queue: seq[Pay] = []
var shop: int = 0
var bank: int = 0

action Order(a: 1..3, f: 0..1)
    require len(queue) < 2
    queue += [Pay(a, a - f, f)]

action Settle
    require queue != [] and wallet >= queue[0].gross
    wallet -= queue[0].gross
    shop += queue[0].net
    bank += queue[0].fee
    queue := queue[1:]

invariant Safe: wallet + shop + bank == funds

instance small: funds = 4
