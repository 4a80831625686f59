protocol waiting
    "`await`, `break` and `continue`; what is sent and enabled before and after a step."

sort Client

network set
message Ask(n: 0..2)
message Answer(n: 0..2)

process Client
    var asked: 0..2 = 0
    var got: 0..2 = 0

    fair steps order
        while true
            action Request
                asked += 1
                send Ask(asked)
            await got >= asked
            if asked < 2
                continue
            break

    fair on Answer(n)
        require n > got
        got := n

single process Server
    fair on Ask(n) from c
        send Answer(n) to c

step Announced:
    forall c: Client.
        asked'[c] > asked[c] implies not sent Ask(asked'[c]) from c and (sent Ask(asked[c]) from c)'
step Wakes: forall c: Client. got'[c] > got[c] implies enabled Answer(c, _) and (enabled Await(c))'
step OneAtATime: in_flight' <= in_flight + 1
invariant Ends: forall c: Client. order[c] == Done implies got[c] == 2
terminal: forall c: Client. order[c] == Done

instance sets: Client = 2
    expect holds

instance bags: Client = 2, network bag
    expect holds

instance channels: Client = 2, network fifo
    expect holds

instance answered_in_turn: Client = 2
    bound sent Ask(2) or not (sent Ask(2))' or forall c: Client. got[c] == 1
    expect holds
