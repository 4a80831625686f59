protocol t
sort Node
enum Kind = big, small
network bag capacity 3
message Ping(from_node: Node, hops: 0..3)
var turn: 0..1 = 0
action Tick
    turn := 1 - turn
single process Hub
    var pings: 0..3 = 0
    on Ping(_, _)
        pings += 1 if pings < 3 else 0
    action Reset
        pings := 0
process Node
    var done: bool = false
    action Go(hops: 0..3)
        choose k in Kind where not done or k == big
        done := k == big
        send Ping(self, hops)
    action Reset
        done := false
instance one: Node = {ann, bob}
instance two: Node = 2   expect violates right
scenario right in one
    ann: Go(2), choosing k = big
    Hub receives Ping(ann, 2)
    Hub receives Ping(hops = 2)
    ...
    Tick
    expect done[bob]
scenario wrong in three  #!
    ann: Gooo  #!
    eve: Go  #!
    Hub: Go  #!
    ann: Go(2, 3)  #!
    ann: Go(big)  #!
    ann: Go(hop = 1)  #!
    ann: Go, choosing l = big  #!
    ann: Ping  #!
    Reset  #!
    Hub receives Pong  #!
    Hub receives Go  #!
    ann receives Ping  #!
    Hub receives Ping from ann  #!
    Node 3: Go  #!
    expect done[eve]  #!
    expect (turn, turn)  #!
scenario right  #!
    ann crashes for good  #!
scenario empty  #!
instance three_and_four: Node = 2, expect violates rong  #!
var m: map Node -> bool = {ann: true}
