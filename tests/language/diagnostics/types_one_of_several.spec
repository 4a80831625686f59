protocol t
sort Node
record Req(c: Node)
record Ack(c: Node, v: 0..2)
record Nack(v: Node)
type Item = Req or Ack
type Odd = Req or Node  #!
var i: Item = Req(c = only({n for n in Node}))
var s: set[Item] = {}
action Go(a: Node)
    i := Nack(a)  #!
    s := {Req(a), Nack(a)} | {Ack(a, 1)}
    require i.w == a  #!
    require i == Nack(a)  #!
    require Nack(a) in s  #!
    require Req(a) == Ack(a, 1)  #!
    i := i with v = 1  #!
    require isinstance(i, Ack)  #!
invariant Clash: forall x in s | {Nack(i.c)}. x.v == 1  #!
