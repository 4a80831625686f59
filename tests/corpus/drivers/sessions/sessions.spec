protocol sessions
var opened: 0..2 = 0
var closed: 0..2 = 0
action Visit
    require opened < 2
    opened += 1
invariant InOrder: closed <= opened
liveness AllClosed: eventually always closed == opened
