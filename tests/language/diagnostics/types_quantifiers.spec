protocol t
sort Node
quorum Majority of Node
var q: set[Node] = {}
action Go
    choose m in Majority
    q := Majority  #!
    require m == Majority  #!
    require q in Majority and exists r in Majority. r subset m
invariant I: forall m: Majority. exists n: m. true  #!
invariant J: forall n: q. true  #!
