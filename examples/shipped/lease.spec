protocol lease
    "At most one client believes that it holds the lock, even if holders never release it."

sort Client
enum Phase = idle, waiting, holding

var phase: map Client -> Phase = {c: idle for c in Client}

action Want(c: Client)
    require phase[c] == idle
    phase[c] := waiting

action Granted(c: Client)
    require phase[c] == waiting and forall other: Client. phase[other] != holding
    phase[c] := holding

action Expired(c: Client)
    require phase[c] == holding
    phase[c] := idle

action Wait
    pass

invariant Exclusive: len({c for c in Client if phase[c] == holding}) <= 1

instance two: Client = 2
    expect holds
