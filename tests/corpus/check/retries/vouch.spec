protocol vouch
    "A reader accepts a value for which enough replicas vouch."
sort Replica
param need: int
message Say(v: bool)
process Replica
    var said: bool = false
    fair action Speak
        require not said
        said := true
        send Say(true)
single process Reader
    var yes: set[Replica] = {}
    var no: set[Replica] = {}
    fair on Say(v) from r
        if v
            yes += {r}
        else
            no += {r}
invariant Right: len(no) < need
liveness Learns: eventually len(yes) >= need
terminal: len(yes) >= need
instance four: Replica = 4, need = 2, fault byzantine(Replica) <= 1
instance two_liars: Replica = 4, need = 2, fault byzantine(Replica) <= 2
