protocol t
type X = 0..1
var m: (map X -> X)? = none
action Go
    choose f in (map X -> X)  #!
    m := f
action Back
    choose f in set[X]  #!
    require f == {}
    m := none
instance one:
