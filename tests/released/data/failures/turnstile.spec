protocol turnstile
var credit: 0..3 in 0..1
var passed: 0..2 = 0
action Pay(coins: 1..2)
    require credit + coins <= 3
    credit += coins
action Pass
    require credit > 0 and passed < 2
    credit -= 1
    passed += 1
