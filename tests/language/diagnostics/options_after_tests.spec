protocol t
type Key = 0..2
var x: Key? = none
var m: map Key -> Key? = {k: none for k in Key}
message Ping
def pinged: Key? = none if sent Ping else 0
def first = m[0]
def clear
    x := none
action Assigned
    require x != none and x < 2
    x := m[x]
    require [x] == [true]  #!
action InOneBranch(b: bool)
    require x != none
    if b
        clear()
    else
        require x + 1 > 0
    require [x] == [true]  #!
action InBothBranches
    if x == none
        require m[0] != none
    elif m[x] != none
        require none != m[0] and m[x] + 1 > 0
    else
        require not (m[0] == none or m[1] == none)
    require m[0] + 1 > 0
    require [m[1]] == [true]  #!
action ThroughDefinitions
    require first != none and pinged != none
    require first + pinged > 0
    for k in Key
        m[k] := none
    require [first] == [true]  #!
    send Ping
    require [pinged] == [true]  #!
action Chosen
    choose k in Key where m[k] != none
    require sum(m[j] for j in Key if m[j] != none) > m[k] + the(m[k])
invariant WrongSide: x != none or [x] == [true]  #!
invariant Either: (x != none or m[0] != none) implies [x] == [true]  #!
invariant Ended: (x != none and x + 1 > 0) == ([x] == [true])  #!
step Index: x != none and x' != none implies m[x]' == m'[x']
step Before: x != none implies [x'] == [true]  #!
step Inside: x != none implies ([x])' == [true]  #!
step After: m[0]' != none implies [m[0]] == [true]  #!
step Twice: m[0]' != none implies [m[0]] != [true]  #!
invariant NoOption: forall k: Key. the(k) == 0  #!
def has(k: Key) = m[k] != none
invariant Called: has(0) implies [(m[0], m[1])] == [true]  #!
steps chase(me: Key)
    while m[me] != none
        action Follow
            m[me] := m[m[me]]
        action Again
            m[me] := [m[me]]  #!
