protocol t
message Ask
message Reply(ok: bool)
var x: 0..3 = 0
steps colon:
    action A
        x := 1
steps words
    wait x == 3  #!
    loop  #!
        action B
            x := 0
            pass
    x := 2  #!
def block()
    x := 0
action Alone
    block  #!
action Both
    either  #!
        x := 1
action With
    with y in 0..3  #!
        x := y
var typed in 0..3  #!
var chosen: 0..3 where chosen > 1  #!
import queue(Item = bool)  #!
from queue import put  #!
