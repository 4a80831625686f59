protocol paxos_mixed_messages
    "Paxos with one set of messages of four kinds, as in its TLA+ module."
sort Acceptor, Value
param top: int
type Ballot = 0..top
quorum Quorum of Acceptor
record M1a(bal: Ballot)
record M1b(acc: Acceptor, bal: Ballot, mbal: Ballot?, mval: Value?)
record M2a(bal: Ballot, val: Value)
record M2b(acc: Acceptor, bal: Ballot, val: Value)
type Message = M1a or M1b or M2a or M2b
var maxBal: map Acceptor -> Ballot? = {a: none for a in Acceptor}
var maxVBal: map Acceptor -> Ballot? = {a: none for a in Acceptor}
var maxVal: map Acceptor -> Value? = {a: none for a in Acceptor}
var msgs: set[Message] = {}
action Phase1a(b: Ballot)
    msgs += {M1a(b)}
action Phase1b(a: Acceptor)
    choose m in msgs where m in M1a and m.bal > maxBal[a]
    maxBal[a] := m.bal
    msgs += {M1b(a, m.bal, maxVBal[a], maxVal[a])}
action Phase2a(b: Ballot, v: Value, q: Quorum)
    require forall w: Value. M2a(b, w) not in msgs
    require forall a in q. exists c: Ballot?, w: Value?. M1b(a, b, c, w) in msgs
    require (forall a in q, c: Ballot, w: Value?. M1b(a, b, c, w) not in msgs)
        or exists a in q, c: Ballot. M1b(a, b, c, v) in msgs
            and forall o in q, d: Ballot, w: Value?. M1b(o, b, d, w) in msgs implies c >= d
    msgs += {M2a(b, v)}
action Phase2b(a: Acceptor)
    choose m in msgs where m in M2a and m.bal >= maxBal[a]
    maxBal[a] := m.bal
    maxVBal[a] := m.bal
    maxVal[a] := m.val
    msgs += {M2b(a, m.bal, m.val)}
def chosen(v: Value) = exists b: Ballot, q: Quorum. forall a in q. M2b(a, b, v) in msgs
invariant Agreement: forall v, w: Value. chosen(v) and chosen(w) implies v == w
instance small: Acceptor = 3, Value = 2, top = 2
