protocol double_buffer

param frames: int

var drawn: int = 0
var queued: int = 0
var shown: int = 0
var busy: bool = false

action Begin
    require not busy and drawn < frames and drawn - queued < 3
    busy := true

action End
    require busy
    busy := false
    drawn += 1

action Queue
    require queued < drawn and queued - shown < 2
    queued += 1

action Show
    require shown < queued
    shown += 1

invariant Safe: drawn - shown <= 5

instance small: frames = 7
