protocol t
sort A
var g: bool = false
process A
    var x: bool = false
    var x: bool = true  #!
    var g: bool = true  #!
    def A() = true  #!
    def x() = true  #!
    action Go
        x := not x
    action Go  #!
        x := true
    on restart
        x := true
    on restart  #!
        x := false
process A  #!
    var y: bool = false
invariant I: g
