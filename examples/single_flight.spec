protocol single_flight
    "Concurrent callers share one load. Its result is cached for a while; its failure is not."

sort Caller
enum Entry = absent, loading, cached
enum Outcome = nothing, waiting, served, failed

var entry: Entry = absent
var outcome: map Caller -> Outcome = {c: nothing for c in Caller}
var loads: 0..1 = 0                                     # those that are running

def finish(result: Outcome)
    require entry == loading
    outcome := {c: result if outcome[c] == waiting else outcome[c] for c in Caller}
    loads := 0

action Call(c: Caller)
    require outcome[c] != waiting
    outcome[c] := served if entry == cached else waiting
    if entry == absent
        entry := loading
        loads := 1

action Succeed
    finish(served)
    entry := cached

action Fail
    finish(failed)
    entry := absent

action Cancel(c: Caller)
    require outcome[c] == waiting
    outcome[c] := nothing
    if forall other: Caller. outcome[other] != waiting  # the last caller takes the load with it
        entry := absent
        loads := 0

action Expire
    require entry == cached
    entry := absent

invariant NobodyIsForgotten: forall c: Caller. outcome[c] == waiting implies loads == 1

instance three: Caller = 3
    expect holds
