protocol mailbox_lock
    "A lock server whose mailbox is a sequence of two kinds of request."
sort Client
record Acquire(client: Client)
record Release(client: Client)
type Request = Acquire or Release
enum Phase = idle, waiting, holding, releasing
var mailbox: seq[Request] = []
var phase: map Client -> Phase = {c: idle for c in Client}
var locked: bool = false
action Ask(c: Client)
    require phase[c] == idle
    phase[c] := waiting
    mailbox := mailbox + [Acquire(c)]
action Finish(c: Client)
    require phase[c] == holding
    phase[c] := releasing
    mailbox := mailbox + [Release(c)]
action Serve
    require mailbox != []
    let request = mailbox[0]
    mailbox := mailbox[1:]
    phase[request.client] := holding if request in Acquire and not locked else idle
    locked := request in Acquire
invariant Mutex: forall a, b: Client. phase[a] == holding and phase[b] == holding implies a == b
instance three: Client = 3
