protocol t
sort Node
type Log = seq[Node]
record Entry(term: int)
var a: int = 0
var b: map Log -> bool = {k: false for k in Log}  #!
var e: Node?? = none  #!
type Maybe = Node?
var f: Maybe? = none  #!
var g: map int -> bool = {k: false for k in int}  #!
def h(n: int) = n
action Go(n: int, l: Log, m: bag[Node], x: Entry?)  #!
    a := h(n)
invariant I: forall k: int. k > 3  #!
invariant J: forall l: seq[Node]. len(l) > 3  #!
