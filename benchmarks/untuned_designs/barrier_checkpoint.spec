# A stream job in the style of Flink runs records from sources through counting workers to a sink,
# and takes checkpoints by sending barriers along the same channels. The flaw is that a worker keeps
# reading a channel whose barrier has arrived, so a restore would count some records twice.
protocol barrier_checkpoint

sort Source, Worker
param max_records: int
param max_checkpoints: int
param skip_alignment: bool = false
type CheckpointId = 0..max_checkpoints

record Checkpoint(emitted: int, counted: int, delivered: int)

network fifo
message Trigger(id: CheckpointId)
message Event
message Barrier(id: CheckpointId)
message Result
message ResultBarrier(id: CheckpointId)
message SourceState(n: int)
message WorkerState(n: int)
message SinkState(n: int)

single process Coordinator
    var started: CheckpointId = 0
    var running: bool = false
    var sources_done: set[Source] = {}
    var workers_done: set[Worker] = {}
    var sink_done: bool = false
    var pending: Checkpoint = Checkpoint(0, 0, 0)
    var completed: Checkpoint = Checkpoint(0, 0, 0)

    action Start
        require not running and started < max_checkpoints
        started += 1
        running := true
        send Trigger(started)

    on SourceState(n) from s
        sources_done += {s}
        pending.emitted += n

    on WorkerState(n) from w
        workers_done += {w}
        pending.counted += n

    on SinkState(n)
        sink_done := true
        pending.delivered := n

    action Complete
        require sources_done == Source and workers_done == Worker and sink_done
        completed := pending
        pending := Checkpoint(0, 0, 0)
        sources_done := {}
        workers_done := {}
        sink_done := false
        running := false

process Source
    var offset: 0..max_records = 0

    action Emit(w: Worker)
        require offset < max_records
        offset += 1
        send Event to w

    on Trigger(id)
        send SourceState(offset)
        send Barrier(id)

process Worker
    var tally: int = 0
    var blocked: set[Source] = {}

    on Event from s
        require skip_alignment or s not in blocked
        tally += 1
        send Result

    on Barrier(id) from s
        blocked += {s}
        if blocked == Source
            blocked := {}
            send WorkerState(tally)
            send ResultBarrier(id)

single process Sink
    var total: int = 0
    var aligned: set[Worker] = {}

    on Result from w
        require w not in aligned
        total += 1

    on ResultBarrier(_) from w
        aligned += {w}
        if aligned == Worker
            aligned := {}
            send SinkState(total)

invariant ExactlyOnce: completed.emitted == completed.counted and completed.counted == completed.delivered

terminal: started == max_checkpoints and not running and in_flight == 0

instance good: Source = 2, Worker = 2, max_records = 1, max_checkpoints = 2
    expect holds

instance flawed: Source = 2, Worker = 1, max_records = 1, max_checkpoints = 1, skip_alignment = true
    expect violates ExactlyOnce
