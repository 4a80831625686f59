protocol t
sort Node
import "../abstract/ring_buffer.spec" as ring
    Item = Node
    size = 2
import "../abstract/ring_buffer.spec" as ring  #! twice
    Item = Node
    size = 2
import "../abstract/ring_buffer.spec" as open  #! nothing is given
import "../abstract/ring_buffer.spec" as wrong
    Item = {1}  #!
    size = true  #! hm
    sise = 2  #!
import "../abstract/chatty.spec" as chatty  #! it has messages
import nowhere  #!
import "nowhere.spec"  #!
var x: 0..3 = 0
action Go(n: Node)
    ring.push(n)
    ring.push(2)  #!
    ring.pust(n)  #!
    ring.lost := x
    x := ring.length  #!
    x := ring.items.length(n)  #!
action Stop(n: Node, s: ring.Slot)  #!
    ring.items := s
invariant I: ring.items[0] == ring.full  #!
