protocol bank
    "Two-phase commit of numbered transactions, in which a client has the last word."

sort Branch
param count: int
type Tx = 0..count - 1
enum Fate = open, committed, aborted

network bag
message Prepare(t: Tx)
message Vote(t: Tx, yes: bool)
message Done(t: Tx, fate: Fate)

single process Coordinator
    durable next: 0..count = 0
    durable votes: map Tx -> set[Branch] = {t: {} for t in Tx}
    durable fates: map Tx -> Fate = {t: open for t in Tx}

    action Begin(result: Tx)
        require result == next
        next += 1
        send Prepare(result)

    on Vote(t, yes) from b
        if yes
            votes[t] += {b}
        elif fates[t] == open
            fates[t] := aborted

    action Decide(t: Tx, commit: bool)
        require t < next
        require not commit or fates[t] != open or votes[t] == Branch
        if fates[t] == open
            fates[t] := committed if commit else aborted
        send Done(t, fates[t])

process Branch
    durable last: Fate = open

    on Prepare(t)
        choose yes in {true, false}
        send Vote(t, yes)

    on Done(t, fate)
        last := fate

terminal: true
instance small: Branch = 2, count = 1
