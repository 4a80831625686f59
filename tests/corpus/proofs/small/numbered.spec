protocol numbered
sort Client
param top: int
network set
message Put(c: Client, n: 1..top)
message Ack(n: 1..top)
process Client
    var next: 1..top + 1 = 1
    action Send
        require next <= top
        send Put(self, next)
    on Ack(n)
        require n == next
        next += 1
single process Server
    var done: set[(Client, 1..top)] = {}
    on Put(c, n)
        done += {(c, n)}
        send Ack(n) to c
invariant NoGap: forall c: Client, n: 1..top. n > 1 and (c, n) in done implies (c, n - 1) in done
terminal: true
instance two: Client = 2, top = 3
