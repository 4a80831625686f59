protocol t
sort Node
message M(n: Node)
ghost bad: set[Node] = {}
def honest(m: Node) = not m in byzantine(Node)
single process Chief
    var x: bool = byzantine(Chief)  #!
    action Go
        x := not x
process Node
    var seen: set[Node] = {}
    def alone = byzantine(Node) == {self}
    action Go
        require honest(self)  #!
        send M(self)
    on M(n)
        require n in byzantine(Node)  #!
        require not alone  #!
        seen += {n}
        bad := byzantine(Node)
        if byzantine(Chief)  #!
            bad := {}
action Global(n: Node)
    require byzantine(Node) != {n}  #!
    bad := {n}
invariant I: forall n: Node. honest(n) and not byzantine(Chief) implies seen[n] != bad
invariant J: byzantine(Nod) == {}  #!
invariant K: byzantine(seen) == {}  #!
invariant L: forall Node_: Node. Node_ in byzantine(Node_)  #!
invariant M1: byzantine == {}  #!
invariant N: byzantine(Node, Chief) == {}  #!
def byzantine(n: Node) = true  #!
instance a: Node = 3, fault byzantine(Node) <= 1, fault byzantine(Chief) <= 1
instance b: Node = 3, fault byzantine <= 1  #!
instance c: Node = 3, fault byzantine(M) <= 1  #!
instance d: Node = 3, fault byzantine(Node) <= 1, fault byzantine(Node) <= 2  #!
instance e: Node = 3, fault byzantin(Node) <= 1  #!
