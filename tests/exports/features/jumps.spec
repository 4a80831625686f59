protocol jumps
    "A loop over a sequence runs in order, and may be left early."

var queue: seq[(0..2, bool), 3] = []
var taken: seq[0..2, 3] = []

action Add(n: 0..2, is_urgent: bool)
    require len(queue) < 3
    queue := queue + [(n, is_urgent)]

action Take
    """Takes the first numbers."""
    assert len(queue) <= 3, "too long"
    taken := []
    for n, is_urgent in queue
        if n == 0
            continue
        taken := taken + [n]
        if is_urgent
            break
    if len(taken) == 0
        return
    let first, is_urgent = queue[0]
    if first == 0 or is_urgent
        queue := queue[1:]

def count_down(start: int, stop: int = 0) -> int
    let left: int = start
    while left > stop
        left -= 1
    return left

invariant Ends: count_down(len(taken)) == 0

invariant NoZero: all(n != 0 for n in taken)

terminal: true
