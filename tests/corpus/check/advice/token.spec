protocol token
sort Node
param first: Node
network bag
message Token
process Node
    var has: bool = self == first
    action Pass(n: Node)
        require has
        has := false
        send Token to n
    on Token
        has := true
invariant One: forall a, b: Node. has[a] and has[b] implies a == b
instance three: Node = 3
