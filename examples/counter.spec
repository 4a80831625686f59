protocol counter
    "A client increments a counter on a server, over connections that may break."

network tcp

var calls: 0..2 = 0
var count: 0..4 = 0

action Increment
    require calls < 2
    calls += 1

invariant AtMostOnce: count <= calls
terminal: calls == 2

instance flaky: fault disconnect <= 2
