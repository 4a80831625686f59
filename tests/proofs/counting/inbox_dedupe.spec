protocol inbox_dedupe
    "The consumer stores message ids in an inbox table, and appends one row for each."
sort Id
enum Status = unsent, published, confirmed
message Message(id: Id)
message Receipt(id: Id)
single process Sender
    durable status: map Id -> Status = {i: unsent for i in Id}
    durable confirmations: int = 0
    action Publish(i: Id)
        require status[i] != confirmed
        status[i] := published
        send Message(i)
    on Receipt(i)
        require status[i] == published
        status[i] := confirmed
        confirmations += 1
single process Receiver
    durable inbox: set[Id] = {}
    durable rows: seq[Id] = []
    on Message(i)
        if i not in inbox
            inbox += {i}
            rows := rows + [i]
        send Receipt(i)
invariant NoDuplicateRows: forall i, j in indices(rows). rows[i] == rows[j] implies i == j
invariant ConfirmedAreStored: confirmations <= len(rows)
instance two: Id = 2, fault crash(Receiver) <= 1
