protocol sharing
sort Job
record Row(tries: int, dead: bool)
var rows: map Job -> Row = {j: Row(0, false) for j in Job}
var queue: seq[int] = []
action Fail(j: Job)
    let row = rows[j]
    rows[j].tries += 1
    require not row.dead
    if row.tries >= 2  #!
        row.dead := true  #!
action Drain
    for n in queue
        queue.remove(n)  #!
