protocol commit_flags
    "The coordinator has a flag for each participant, and a counter."
sort Shard
enum State = working, prepared, committed, aborted
message Vote(shard: Shard, yes: bool)
message Outcome(commit: bool)
single process Coordinator
    var decided: bool = false
    var voted: map Shard -> bool = {s: false for s in Shard}
    var yeses: 0..len(Shard) = 0
    on Vote(s, yes)
        require not decided and not voted[s]
        if yes
            voted[s] := true
            yeses += 1
        else
            decided := true
            send Outcome(false)
    action Decide
        require not decided and yeses >= len(Shard)
        decided := true
        send Outcome(true)
process Shard
    var state: State = working
    action Answer(yes: bool)
        require state == working
        state := prepared if yes else aborted
        send Vote(self, yes)
    on Outcome(commit)
        state := committed if commit else aborted
invariant Agreement: forall a, b: Shard. state[a] == committed implies state[b] != aborted
instance three: Shard = 3
