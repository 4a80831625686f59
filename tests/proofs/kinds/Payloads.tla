---- MODULE Payloads ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS Max, Val
ASSUME Max \in Nat /\ Max > 0
VARIABLES log, ch, buf, want, out
Init == log = <<>> /\ ch = <<>> /\ want = 1 /\ buf = <<>> /\ out = <<>>
Add == \E v \in Val : Len(log) < Max /\ log' = Append(log,v) /\ UNCHANGED <<ch, buf, want, out>>
Send == \E i \in 1..Len(log) : Len(ch) < 2 /\ ch' = Append(ch,[n |-> i, v |-> log[i]]) /\ UNCHANGED <<log, buf, want, out>>
Lose == ch # <<>> /\ ch' = Tail(ch) /\ UNCHANGED <<log, buf, want, out>>
Recv == ch # <<>> /\ Head(ch).n = want /\ buf' = Append(buf,Head(ch)) /\ ch' = Tail(ch) /\ want' = want+1 /\ UNCHANGED <<log, out>>
Write == buf # <<>> /\ out' = Append(out,Head(buf).v) /\ buf' = Tail(buf) /\ UNCHANGED <<log, ch, want>>
Crash == buf' = <<>> /\ want' = Len(out)+1 /\ UNCHANGED <<log, ch, out>>
Safe == Len(out) <= Len(log) /\ \A i \in 1..Len(out) : out[i] = log[i]
Next == Add \/ Send \/ Lose \/ Recv \/ Write \/ Crash
====
