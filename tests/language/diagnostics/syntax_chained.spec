protocol t
var n: 0..9 = 0
action Go
    require 0 < n < 9  #!
    require 0 <= n < 5 <= 9  #!
    require (0 < n) == (n < 9)
    n := 1 - n
