protocol opening
    "A pool is opened once, however often `open` is called."

var workers: 0..2 = 0

action Open
    workers := 1

instance small:
    expect holds
