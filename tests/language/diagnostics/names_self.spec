protocol t
sort Node
var owner: Node? = none
single process Main
    var x: bool = false
    action Go
        require self == self
        x := true
action Take
    owner := self  #!
def mine() = owner == self  #!
invariant I: mine()
