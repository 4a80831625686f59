---- MODULE Bit ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT L
VARIABLES s, r, data, acks
vars == <<s, r, data, acks>>
Init == s = 0 /\ r = 1 /\ data = <<>> /\ acks = <<>>
Send == data' = Append(data, s) /\ UNCHANGED <<s, r, acks>>
Recv == data # <<>> /\ r' = Head(data) /\ data' = Tail(data) /\ UNCHANGED <<s, acks>>
Ack == acks' = Append(acks, r) /\ UNCHANGED <<s, r, data>>
Got == acks # <<>> /\ s' = (IF Head(acks) = s THEN 1 - s ELSE s) /\ acks' = Tail(acks) /\ UNCHANGED <<r, data>>
Lose == (data # <<>> /\ data' = Tail(data) /\ UNCHANGED <<s, r, acks>>) \/ (acks # <<>> /\ acks' = Tail(acks) /\ UNCHANGED <<s, r, data>>)
Next == Send \/ Recv \/ Ack \/ Got \/ Lose
Spec == Init /\ [][Next]_vars /\ WF_vars(Send) /\ WF_vars(Ack) /\ SF_vars(Recv) /\ SF_vars(Got)
Small == Len(data) <= L /\ Len(acks) <= L
Goes == []<>(s = 0) /\ []<>(s = 1)
====
