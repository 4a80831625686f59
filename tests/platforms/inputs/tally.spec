protocol tally
param top: int
var count: 0..top = 0

action Add
    require count < top
    count += 1

action Clear
    count := 0

instance three: top = 3
