protocol commit_countdown
    "The coordinator counts down the votes that it still waits for."
sort Node
enum State = working, prepared, committed, aborted
enum Phase = collecting, committing, aborting
var state: map Node -> State = {n: working for n in Node}
var heard: set[Node] = {}
var missing: int = len(Node)
var phase: Phase = collecting
action Prepare(n: Node)
    require state[n] == working
    state[n] := prepared
action GiveUp(n: Node)
    require state[n] == working
    state[n] := aborted
action Collect(n: Node)
    require phase == collecting and state[n] == prepared and n not in heard
    heard += {n}
    missing -= 1
action Decide
    require phase == collecting
    phase := committing if missing == 0 else aborting
action Learn(n: Node)
    require phase != collecting
    state[n] := committed if phase == committing else aborted
invariant Agreement: forall a, b: Node. not (state[a] == committed and state[b] == aborted)
instance three: Node = 3
