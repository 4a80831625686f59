protocol meter
param top: 1..9 = 2
var level: 0..top = 0
def rise()
    require level < top
    level += 1
