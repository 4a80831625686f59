protocol t
sort Node
enum Status = idle, working
message M(node: Node, status: Status)
process Node
    var status: Status = idle
    var peer: Node? = none
    on M(peer, status)  #!
        pass
    action Go(idle: Node)  #!
        let peer = self  #!
        choose Status in Node  #!
        require exists n: Node. exists n: Node. n == self  #!
    def f(status: Status) = true  #!
def g(Node: Status) = Node == idle  #!
invariant I: forall status: Status. g(status) implies true
