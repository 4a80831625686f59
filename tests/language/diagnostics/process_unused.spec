protocol t
sort Node, Spare  #!
enum Status = idle, working
enum Kind = one, two  #!
param k: int  #!
type Index = 0..9  #!
record Entry(node: Node)  #!
quorum Q of Node  #!
message M(n: Node)  #!
message Unsent(n: Node)  #!
message Seen(n: Node)
var n: 0..3 = 0  #!
var written: 0..3 = 0  #!
var constant: Status = idle  #!
ghost g: bool = false  #!
def f(a: Node) = a  #!
process Node
    var x: bool = false
    var count: 0..3 = 0  #!
    var limit: 0..3 = 1  #!
    on Unsent(a)
        x := not x
    on Seen(_)
        x := true
    action Go(a: Node)
        let y = 3  #!
        choose b in Node  #!
        send M(a)
        send Seen(self)
        count += limit
        g := true
action Write
    written := 1 if constant == working else 2
