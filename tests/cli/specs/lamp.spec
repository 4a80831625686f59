protocol lamp
var lit: bool = false
action Flip
    lit := not lit
invariant Known: lit or not lit
liveness Shines: eventually lit
instance one:
    fair Flip
