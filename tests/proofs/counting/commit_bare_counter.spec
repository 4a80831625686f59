protocol commit_bare_counter
    "Participants increment a shared counter when they prepare. Nothing else records who has voted."
sort Node
enum State = working, prepared, committed, aborted
enum Decision = open, commit, abort
var state: map Node -> State = {n: working for n in Node}
var votes: int = 0
var decision: Decision = open
action Prepare(n: Node)
    require state[n] == working
    state[n] := prepared
    votes += 1
action Refuse(n: Node)
    require state[n] == working
    state[n] := aborted
action Commit
    require decision == open and votes == len(Node)
    decision := commit
action Abort
    require decision == open
    decision := abort
action Learn(n: Node)
    require decision != open
    state[n] := committed if decision == commit else aborted
invariant Agreement: forall a, b: Node. not (state[a] == committed and state[b] == aborted)
instance three: Node = 3
