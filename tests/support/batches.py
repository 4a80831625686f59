"""A spec with every kind of jump and an ordered loop, for the commands that run specs."""

BATCHES = """protocol batches
param total: int = 3
network fifo
message Item(n: int)
single process Writer
    var pending: seq[int] = []
    var next: int = 1
    fair action Write
        require next <= total
        pending, next := pending + [next], next + 1
    fair action Flush
        require pending != []
        for i, n in enumerate(pending)
            require n > 0
            if i == 2
                pending := pending[i:]
                return
            send Item(n) to Reader
        pending := []
single process Reader
    var last: int = 0
    var in_order: bool = true
    fair on Item(n) from _writer
        in_order := in_order and n == last + 1
        last := n
invariant InOrder: in_order
terminal: last == total
instance one:
"""
