protocol counter
sort Client
param most: int = 500
network tcp
message Inc(n: 0..most)
message Ack(n: 0..most)
process Client
    dials Server
    var num: 0..most = 0
    var waiting: bool = false
    var due: bool = false
    action Begin
        require not waiting and num < most
        num += 1
        waiting := true
        due := true
    action Send
        require due
        due := false
        send Inc(num)
    on Ack(n)
        require n == num
        waiting := false
    on disconnect(Server)
        due := waiting
single process Server
    durable seen: map Client -> 0..most = {c: 0 for c in Client}
    durable total: 0..5000 = 0
    var dirty: bool = false
    on Inc(n) from c
        if n > seen[c]
            seen[c] := n
            total += 1
            dirty := true
        send Ack(n) to c
    action Flush
        require dirty
        dirty := false
invariant Known: forall c: Client. seen[c] <= num[c]
terminal: true
instance two: Client = 2, most = 500
