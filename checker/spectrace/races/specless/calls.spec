protocol calls
    "Any call may come at any time.  What it should do is learned from the code."

param count: int

action Call(number: 1..count)
    require true

instance two: count = 2
