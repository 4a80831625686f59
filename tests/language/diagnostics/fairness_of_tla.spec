protocol weak
var x: 0..1 = 0
action A
    x := 1
liveness L: WF_vars(A)  #!
assume SF_x(A)  #!
WF_vars(A)  #!
instance main:
