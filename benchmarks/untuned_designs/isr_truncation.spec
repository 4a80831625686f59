# A partition in the style of Kafka commits a record once all in-sync replicas have fetched it, and
# a controller elects each leader from among them. Followers find where their log diverges by
# comparing leader epochs; the flaw is to cut back to their own high watermark, which lags behind.
protocol isr_truncation

sort Broker
param max_epoch: int
param max_log: int
param truncate_to_watermark: bool = false
type Epoch = 0..max_epoch
type Offset = 0..max_log

network fifo
message Leadership(e: Epoch, chief: Broker, members: set[Broker])
message Fetch(e: Epoch, offset: Offset, last_epoch: Epoch)
message Records(e: Epoch, batch: seq[Epoch], mark: Offset)
message Diverged(e: Epoch, common: Epoch, end: Offset)
message Expand(e: Epoch, b: Broker)

# A record is identified by its offset and the epoch in which it was written.
ghost committed: seq[Epoch] = []

def epoch_before(entries: seq[Epoch], n: Offset) = 0 if n == 0 else entries[n - 1]
def end_of(entries: seq[Epoch], e: Epoch) = len([x for x in entries if x <= e])

single process Controller
    var current: Epoch = 0
    var isr: set[Broker] = Broker

    action Elect(b: Broker, members: set[Broker])
        require current < max_epoch and b in members and members subset isr
        current += 1
        isr := members
        send Leadership(current, b, members)

    on Expand(e, b)
        if e == current
            isr += {b}

process Broker
    var epoch: Epoch = 0
    var leader: Broker? = none
    var log: seq[Epoch] = []
    var watermark: Offset = 0
    var in_sync: set[Broker] = {}
    var fetched: map Broker -> Offset = {b: 0 for b in Broker}

    def fetch()
        send Fetch(epoch, len(log), epoch_before(log, len(log))) to the(leader)

    on Leadership(e, chief, members)
        epoch := e
        leader := chief
        in_sync := members if chief == self else {}
        fetched := {b: 0 for b in Broker}
        if chief != self
            if truncate_to_watermark
                log := log[:watermark]
            fetch()

    action Produce
        require leader == self and len(log) < max_log
        log += [epoch]

    on Fetch(e, offset, last_epoch) from b
        require e <= epoch
        if e == epoch
            let end = end_of(log, last_epoch)
            if end < offset or epoch_before(log, end) != last_epoch
                send Diverged(e, epoch_before(log, end), end) to b
            else
                fetched[b] := offset
                send Records(e, log[offset:], watermark) to b
                # A follower rejoins once it has all that is committed or from earlier epochs.
                if b not in in_sync and offset >= watermark and offset >= end_of(log, epoch - 1)
                    in_sync += {b}
                    send Expand(e, b)

    on Diverged(e, common, end)
        if e == epoch
            log := log[:min(end, end_of(log, common))]
            fetch()

    on Records(e, batch, mark)
        if e == epoch
            log += batch
            watermark := max(watermark, min(mark, len(log)))
            fetch()

    action AdvanceWatermark
        require leader == self
        let reached = min(len(log) if b == self else fetched[b] for b in in_sync)
        require reached > watermark
        watermark := reached
        committed := log[:reached] if reached > len(committed) else committed

invariant InSyncHaveCommitted: forall b in isr. starts_with(log[b], committed)
invariant ConsumersAgree:
    forall b: Broker.
        watermark[b] <= len(log[b]) and starts_with(committed, log[b][:watermark[b]])

instance good: Broker = 2, max_epoch = 2, max_log = 2
    expect holds

instance flawed: Broker = 2, max_epoch = 2, max_log = 1, truncate_to_watermark = true
    expect violates InSyncHaveCommitted
