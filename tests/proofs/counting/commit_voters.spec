protocol commit_voters
    "The coordinator counts the votes, and a set of voters keeps it from counting one twice."
sort Participant
enum State = working, prepared, committed, aborted
enum Decision = undecided, commit, abort
message Yes(voter: Participant)
message No
message Commit
message Abort
single process Coordinator
    var decision: Decision = undecided
    var voters: set[Participant] = {}
    var votes: int = 0
    on Yes(p)
        require decision == undecided and p not in voters
        voters += {p}
        votes += 1
        if votes == len(Participant)
            decision := commit
            send Commit
    on No
        require decision == undecided
        decision := abort
        send Abort
process Participant
    var state: State = working
    action Prepare
        require state == working
        state := prepared
        send Yes(self)
    action Refuse
        require state == working
        state := aborted
        send No
    on Commit
        state := committed
    on Abort
        state := aborted
invariant Agreement: forall a, b: Participant. not (state[a] == committed and state[b] == aborted)
instance three: Participant = 3
