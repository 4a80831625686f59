protocol t
var lit: bool = true
def dim()
    lit := false
action Dim
    dim()
invariant I: dim  #!
