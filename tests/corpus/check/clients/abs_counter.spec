protocol abs_counter

param top: int = 3

var total: 0..top = 0

action Inc
    require total < top
    total += 1

terminal: true

instance a: top = 3
