---- MODULE Abp ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS D, Max
VARIABLES data, next, out, q, acks
vars == <<data, next, out, q, acks>>
Init == data \in {s \in [1..Max -> D] : \A i \in 1..Max-1 : s[i] # s[i+1]} /\ next = 1 /\ out = <<>> /\ q = <<>> /\ acks = <<>>
Send == next <= Max /\ Len(q) < 2 /\ q' = Append(q, <<next % 2, data[next]>>) /\ UNCHANGED <<data, next, out, acks>>
Recv == q # <<>> /\ Len(acks) < 2 /\ q' = Tail(q) /\ acks' = Append(acks, q[1][1]) /\ out' = (IF q[1][1] # Len(out) % 2 THEN Append(out, q[1][2]) ELSE out) /\ UNCHANGED <<data, next>>
Ack == acks # <<>> /\ acks' = Tail(acks) /\ next' = (IF acks[1] = next % 2 THEN next+1 ELSE next) /\ UNCHANGED <<data, out, q>>
Lose == q # <<>> /\ q' = Tail(q) /\ UNCHANGED <<data, next, out, acks>>
Base == Init /\ [][Send \/ Recv \/ Ack \/ Lose]_vars /\ WF_vars(Send) /\ WF_vars(Ack)
Spec == Base /\ SF_vars(Recv)
Weak == Base /\ WF_vars(Recv)
Prefix == out = SubSeq(data, 1, Len(out))
Done == <>(out = data)
====
