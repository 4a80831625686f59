protocol shelves
sort Clerk
message Stock(count: 1..2)
message Close
single process Depot
    var shelves: seq[0..1] = [0, 0]
    var is_closed: bool = false
    on Stock(count)
        for i in range(len(shelves))
            if shelves[i] == 1
                continue
            shelves[i] := 1
            if count == 1
                break
    action Shut
        require not is_closed and all(x == 1 for x in shelves)
        is_closed := true
        send Close to Clerk
process Clerk
    var is_home: bool = false
    action Bring(count: 1..2)
        require not is_home
        send Stock(count)
    on Close
        is_home := true
invariant Stocked: forall c: Clerk. is_home[c] implies shelves[-1] == 1
instance two: Clerk = 2
