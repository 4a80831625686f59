---- MODULE Strings ----
\* Only two strings are alike, so at most half of the states are saved.
EXTENDS Paxos
MaxMessages == 16
Short == Cardinality(msgs) < MaxMessages /\ Next
Ranked == \A a \in Acceptor : maxBal[a] < MaxBallot + a
====
