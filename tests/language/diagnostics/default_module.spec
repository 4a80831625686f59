# The module and abstract spec of default_kept.spec.
protocol default_module
param top: int = 3
var n: 0..9 = 0
action Up
    require n < top
    n += 1
