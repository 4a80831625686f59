---- MODULE Jitter ----
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Max, Cap
ASSUME Max \in Nat /\ Cap \in Nat /\ Cap > 0
VARIABLES next, wire, high, buf, played, acks, acked
TypeOK == /\ next \in 1..(Max+1)
          /\ wire \in Seq([seq : 1..Max])
          /\ buf \in Seq(1..Max)
          /\ played \in Seq(1..Max)
          /\ high \in 0..Max /\ acked \in 0..Max /\ acks \subseteq 1..Max
Init == next = 1 /\ wire = <<>> /\ high = 0 /\ buf = <<>> /\ played = <<>> /\ acks = {} /\ acked = 0

Send ==
    /\ next <= Max
    /\ wire' = Append(wire, [seq |-> next])
    /\ next' = next + 1
    /\ UNCHANGED <<high, buf, played, acks, acked>>

Lose ==
    /\ wire # <<>>
    /\ wire' = Tail(wire)
    /\ UNCHANGED <<next, high, buf, played, acks, acked>>

Recv ==
    /\ wire # <<>>
    /\ Len(buf) < Cap
    /\ Head(wire).seq > high
    /\ high' = Head(wire).seq
    /\ buf' = Append(buf, Head(wire).seq)
    /\ wire' = Tail(wire)
    /\ UNCHANGED <<next, played, acks, acked>>

Play ==
    /\ buf # <<>>
    /\ played' = Append(played, Head(buf))
    /\ acks' = acks \cup {Head(buf)}
    /\ buf' = Tail(buf)
    /\ UNCHANGED <<next, wire, high, acked>>

GetAck(a) ==
    /\ a > acked
    /\ acked' = a
    /\ acks' = acks \ {a}
    /\ UNCHANGED <<next, wire, high, buf, played>>
Next == Send \/ Lose \/ Recv \/ Play \/ \E a \in acks : GetAck(a)
InOrder == \A i, j \in 1..Len(played) : i < j => played[i] < played[j]
AckSafe == acked < next
vars == <<next, wire, high, buf, played, acks, acked>>
Spec == Init /\ [][Next]_vars
====
