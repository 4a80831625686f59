protocol leader
    "The storage has what the latest leader wrote. Terms are counted modulo 8."

var term: 0..7 = 0
var written: 0..7 = 0

action TakeOver
    let next = (term + 1) % 8
    term := next
    written := next

instance small:
    expect holds
