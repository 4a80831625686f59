protocol once
var count: 0..2 = 0
var told: bool = false
action Do
    require count == 0
    count := 1
action Tell
    require count == 1
    told := true
terminal: true
param unused: bool = true
instance only: unused = true
