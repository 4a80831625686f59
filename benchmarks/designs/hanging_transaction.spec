# Source (from memory): Kafka's KIP-890. A write that arrived after the abort marker
# opened a transaction that nobody would end, or became part of the next one.
protocol hanging_transaction

network bag

sort Partition
param transactions: int
param marker_fences: bool = true
assume transactions >= 1

type Txn = 0..transactions
enum Phase = idle, writing, ending

message Produce(txn: Txn)
message Produced(txn: Txn)
message End(txn: Txn, commit: bool, parts: set[Partition])
message Marker(txn: Txn, commit: bool)
message Marked(txn: Txn)
message Ended(txn: Txn)

ghost aborted: set[Txn] = {}

single process Producer
    var txn: Txn = 0
    var phase: Phase = idle
    var touched: set[Partition] = {}
    var acked: set[Partition] = {}

    action Begin
        require phase == idle and txn < transactions
        txn += 1
        phase := writing
        touched := {}
        acked := {}

    action Write(p: Partition)
        require phase == writing and p not in touched
        touched += {p}
        send Produce(txn) to p

    on Produced(t) from p
        if t == txn and phase == writing
            acked += {p}

    action Finish(commit: bool)
        require phase == writing and touched != {}
        require not commit or acked == touched
        phase := ending
        if not commit
            aborted += {txn}
        send End(txn, commit, touched)

    on Ended(t)
        if t == txn
            phase := idle

single process Coordinator
    var decided: Txn = 0
    var waiting: set[Partition] = {}

    on End(t, commit, parts)
        if t > decided
            decided := t
            waiting := parts
            for p in parts
                send Marker(t, commit) to p

    on Marked(t) from p
        if t == decided and p in waiting
            waiting -= {p}
            if waiting == {}
                send Ended(t)

process Partition
    var marked: Txn = 0
    var pending: set[Txn] = {}
    var visible: set[Txn] = {}

    on Produce(t)
        if t > marked or not marker_fences
            pending += {t}
            send Produced(t)

    on Marker(t, commit)
        if t > marked
            marked := t
            if commit
                visible += pending
            pending := {}
            send Marked(t)

invariant NothingHangs: phase == idle implies forall p: Partition. pending[p] == {}
invariant NoAbortedRead: forall p: Partition. visible[p] & aborted == {}

terminal: true

instance good: Partition = 2, transactions = 2, fault duplication <= 1
    expect holds

instance flawed: Partition = 2, transactions = 2, fault duplication <= 1, marker_fences = false
    expect violates NothingHangs
