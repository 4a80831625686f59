protocol upload
    "A resumable upload: ask for the offset, send a chunk, hang up, repeat."
param chunks: int = 3
param checks: bool = true
param impatient: bool = false
enum Phase = idle, asking, sending, finished
network tcp
message Head
message Offset(n: 0..chunks)
message Chunk(n: 0..chunks)
message Stored
single process Client
    dials Store
    var phase: Phase = idle
    fair action Begin
        require phase == idle
        phase := asking
        send Head
    action Timeout
        require impatient and phase in {asking, sending}
        phase := idle
        close Store
    fair on Offset(n)
        if n == chunks
            phase := finished
            close
        else
            phase := sending
            send Chunk(n)
    fair on Stored
        phase := idle
        close
    fair on disconnect(Store)
        if phase != finished
            phase := idle
single process Store
    durable file: seq[0..chunks] = []
    fair on Head
        send Offset(len(file))
    fair on Chunk(n)
        if (not checks or n == len(file)) and len(file) < chunks
            file := file + [n]
        send Stored
invariant Intact: forall i in indices(file). file[i] == i
liveness Ends: eventually phase == finished
recoverable CanEnd: phase == finished
terminal: phase == finished
instance calm: fault disconnect <= 2, fault crash(Store) <= 1, fault crash(Client) <= 1
    asks Ends
instance hasty: impatient = true, fault disconnect <= 1
    asks CanEnd
instance hasty_declared: impatient = true, fault crash(Store) <= 1
    asks CanEnd
instance blind: impatient = true, checks = false
    asks CanEnd
