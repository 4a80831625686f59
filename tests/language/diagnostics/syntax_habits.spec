protocol habits
sort Client
// a comment of C #!
(* one of TLA+ *) #!
message Ack // the answer #!
var count: 0..2 = 0 // how many #!
ghost var seen: bool = false #!
var waiting: Set<Client> = {} #!
process Client
    durable var term: 0..2 = 0 #!
    def Ask(self): #!
        pass
    on Ack from c
        reply Ack #!
    action Flip
        count := count > 0 ? 0 : 1 #!
invariant count < 3 #!
invariant: count < 3 #!
