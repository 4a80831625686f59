protocol ring_buffer
    "The indices of a ring meet only if it is empty or full."
param size: int
assume size >= 1
var head: 0..size - 1 = 0
var tail: 0..size - 1 = 0
var used: 0..size = 0
action Put
    require used < size
    tail := (tail + 1) % size
    used += 1
action Get
    require used > 0
    head := (head + 1) % size
    used -= 1
invariant Meet: head == tail implies used == 0 or used == size
instance small: size = 3
