protocol store
    "A replicated store executes each command once, in the order of its log, and only then answers."

sort Client
enum Key = count, copy
type Number = 0..2
enum Op = read, write, swap
record Command(op: Op, key: Key, value: Number)
enum Stage = idle, logged, executed

var value: map Key -> Number = {k: 0 for k in Key}
var log: seq[(Client, Command)] = []                    # accepted, and not yet committed
var stage: map Client -> Stage = {c: idle for c in Client}
var answer: map Client -> Number? = {c: none for c in Client}

action Submit(c: Client, op: Op, key: Key, number: Number)
    require stage[c] == idle
    require op == write or (op == read and number == 0) or (op == swap and key == count)
    stage[c] := logged
    log += [(c, Command(op, key, number))]

# `swap` is a transaction: if `count` has this value, it sets both keys to the next one.
def succeeds(m: Command, v: map Key -> Number) = m.op == write or (m.op == swap and v[count] == m.value)
def result(m: Command, v: map Key -> Number) = v[m.key] if m.op == read else 1 if succeeds(m, v) else 0

def execute(c: Client, m: Command)
    stage[c] := executed
    answer[c] := result(m, value)
    if m.op == write
        value[m.key] := m.value
    elif succeeds(m, value)
        value := {k: (m.value + 1) % 3 for k in Key}

action Commit
    require log != []
    execute(log[0][0], log[0][1])
    if len(log) > 1
        execute(log[1][0], log[1][1])
    log := []

action Retry(c: Client)                                 # the answer is late, or was lost
    require stage[c] == executed and log == []

action Receive(c: Client)
    require stage[c] == executed
    stage[c] := idle
    answer[c] := none

invariant AnswersLast: forall c: Client. answer[c] != none implies stage[c] == executed

instance two: Client = 2
    expect holds
