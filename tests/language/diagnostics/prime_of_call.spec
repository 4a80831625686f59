protocol t
network set
message M
var x: 0..3 = 0
def more() = x > 1
def asked() = sent M or x == 1
single process P
    on M
        pass
action A
    x := 1
    send M
step Good: more() implies more()' and (x + 1)' > 0
step Asks: asked()'
step Twice: (x' + 1)' > 0  #!
step Constant: 3' == 3  #!
