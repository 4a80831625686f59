protocol poll
    "A chair asks everybody, and thanks each voter. The tests add a network and an instance; Poll.tla says the same."

sort Node
param rounds: 1..2 = 2
param tidy: bool = false
type Round = 1..rounds
enum Surprise = nothing, repeated, late, skipped

message Ask(number: Round)
message Vote(number: Round)
message Thanks

single process Chair
    var round: 0..rounds = 0
    var voters: set[Node] = {}

    action Open
        require round < rounds
        round += 1
        voters := {}
        send Ask(round)

    on Vote(r) from n
        if r == round and n not in voters
            voters += {n}
            send Thanks to n

process Node
    var last: 0..rounds = 0
    var surprise: Surprise = nothing
    var thanked: bool = false

    on Ask(r)
        discard tidy and r <= last
        if r > last
            surprise := skipped if r > last + 1 else nothing
            last := r
            send Vote(r)
        else
            surprise := repeated if r == last else late

    on Thanks
        discard tidy and thanked
        thanked := true

invariant NotRepeated: forall n: Node. surprise[n] != repeated
invariant NotLate: forall n: Node. surprise[n] != late
invariant NotSkipped: forall n: Node. surprise[n] != skipped
invariant VotersWereAsked: forall n in voters. last[n] >= round
invariant RoundsAreOpen: forall n: Node. last[n] <= round

terminal: round == rounds and forall n: Node. thanked[n]
