# Kleppmann, Designing Data-Intensive Applications (2017), chapter 9, "Linearizability and quorums".
protocol read_repair
    "A quorum read writes back what it found before it answers, so reads never go back in time."

sort Replica
param max_version: int
param max_reads: int
param background_repair: bool = false  # the flaw: the read answers before the repair is done

type Version = 0..max_version
type ReadId = 0..max_reads
enum Phase = idle, reading, repairing
quorum Majority of Replica

network set
message Put(version: Version)
message Stored(replica: Replica, version: Version)
message Get(id: ReadId)
message Got(replica: Replica, id: ReadId, version: Version)

single process Writer
    var written: Version = 0

    action Write
        require written < max_version
        written += 1
        send Put(written)

process Replica
    var held: Version = 0

    on Put(v)
        held := max(held, v)
        send Stored(self, v)

    on Get(i)
        send Got(self, i, held)

single process Reader
    var phase: Phase = idle
    var current: ReadId = 0
    var heard: set[Replica] = {}
    var newest: Version = 0
    var answer: Version = 0
    var previous: Version = 0

    def finish(v: Version)
        previous := answer
        answer := v
        phase := idle

    action Read
        require phase == idle and current < max_reads
        current += 1
        heard := {}
        newest := 0
        phase := reading
        send Get(current)

    on Got(r, i, v)
        require phase == reading and i == current
        heard += {r}
        newest := max(newest, v)
        if heard in Majority
            heard := {}
            send Put(newest)
            if background_repair
                finish(newest)
            else
                phase := repairing

    on Stored(r, v)
        require phase == repairing and v == newest
        heard += {r}
        if heard in Majority
            finish(v)

invariant MonotonicReads: answer >= previous
invariant ReadWasWritten: answer <= written
reachable ReadTwice: previous > 0

instance good: Replica = 3, max_version = 1, max_reads = 2
    expect holds

instance flawed: Replica = 3, max_version = 1, max_reads = 2, background_repair = true
    expect violates MonotonicReads
