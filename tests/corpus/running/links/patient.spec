protocol repl
    "A primary repeats an update until every backup has acknowledged it."
sort Backup
param top: int
message Update(n: 0..top)
message Ack(n: 0..top)
single process Primary
    durable version: 0..top = 0
    var acked: map Backup -> 0..top = {b: 0 for b in Backup}
    action Write
        require version < top
        version += 1
        for b in Backup
            send Update(version) to b
    fair action Resend
        require exists b: Backup. acked[b] < version
        for b in Backup
            if acked[b] < version
                send Update(version) to b
    fair on Ack(n) from b
        acked[b] := max(acked[b], n)
process Backup
    durable have: 0..top = 0
    fair on Update(n)
        have := max(have, n)
        send Ack(have)
invariant Safe: forall b: Backup. acked[b] <= have[b]
terminal: true
instance two: Backup = 2, top = 2, fault crash(Backup) <= 1
