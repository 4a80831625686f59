protocol climb
    "Its sizes are left out, and outgrow the first capacities."
var height: int = 0
var trail: seq[bool] = []
action Up
    require height < 200
    height += 1
    trail := trail + [true] if height % 10 == 0 else trail
terminal: true
instance tall:
