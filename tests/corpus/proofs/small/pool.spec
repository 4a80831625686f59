protocol pool
sort User
param size: int
var inside: set[User] = {}
var used: 0..size = 0
action Enter(u: User)
    require u not in inside and used < size
    inside += {u}
    used += 1
action Leave(u: User)
    require u in inside
    inside -= {u}
    used -= 1
invariant Limit: len(inside) <= size
instance four: User = 4, size = 2
