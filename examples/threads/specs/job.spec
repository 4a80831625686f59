protocol job
    "A job has its effect once, however many workers try it."

var effects: 0..2 = 0

action Work
    effects := 1

action Expire
    pass

instance small:
    expect holds
