protocol t
sort Node
var x: bool = false
action Go
    x := not x
invariant Good: x or not x
lemma Help: true
step Steady: x' == x
reachable Yes: x
terminal: false
instance a: Node = 2, expect holds, states 2 by "hand", orbits 2, transitions 2, depth 1
instance b: Node = 2, expect violates Goood  #!
instance c: Node = 2, expect violates  #!
instance d: Node = 2, expect Good  #!
instance e: Node = 2, expect hold  #!
instance f: Node = 2, expect holds Good  #!
instance g: Node = 2, expect holds, stats 3  #!
instance h: Node = 2, expect holds, states 3, states 4  #!
instance i: Node = 2, expect holds, expect deadlock  #!
instance j: Node = 2, expect deadlock
instance k: Node = 2
    expect violates Steady, length 1
