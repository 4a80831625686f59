protocol tree
    "Each new child is counted by its parent, modulo 8."

var children: 0..7 = 0
var counted: 0..7 = 0

action AddChild
    let next = (children + 1) % 8
    children := next
    counted := next

instance small:
    expect holds
