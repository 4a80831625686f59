protocol t
sort Node
message M(n: 0..3)
var g: 0..3 = 0
def global_step(n: 0..3)
    g := n
def value(n: 0..3) = n + g
def broken(n: 0..3)
    g := n
    g := 0  #!
def recursive(n: 0..3)  #!
    other(n)
def other(n: 0..3)
    recursive(n)
def unused(n: 0..3, m: 0..3)
    g := h  #!
process Node
    var x: 0..3 = 0
    def set_x(n: 0..3)
        x := n
        let y = n
        x := x + y
    def own(n: 0..3) = n == x
    action Go
        set_x(2)
        x := 3
        set_x(x)
        set_x(true)  #!
        set_x()  #!
        global_step(2)  #!
        own(2)  #!
        len({1})  #!
        M(2)  #!
        set_y(2)  #!
        send M(set_x(2))  #!
    on M(n)
        require n == x
action Global
    set_x(2)  #!
    global_step(2)
    unused(2, 3)
    recursive(1)
    broken(1)
    g := value(global_step(2))  #!
invariant I: global_step(1)  #!
