---- MODULE Chain ----
CONSTANT R
VARIABLES net, st, votes, decision, told
Init == net = {} /\ st = [r \in R |-> 0] /\ votes = {} /\ decision = "none" /\ told = FALSE
Vote(r) == st[r] = 0 /\ st' = [st EXCEPT ![r] = 1] /\ net' = net \cup {[type |-> "yes", rm |-> r]} /\ UNCHANGED <<votes, decision, told>>
Collect == \E m \in net : m.type = "yes" /\ votes' = votes \cup {m.rm} /\ UNCHANGED <<net, st, decision, told>>
Decide == votes = R /\ decision' = "commit" /\ UNCHANGED <<net, st, votes, told>>
Tell == decision = "commit" /\ told' = TRUE /\ net' = net \cup {[type |-> "commit"]} /\ UNCHANGED <<st, votes, decision>>
Learn(r) == [type |-> "commit"] \in net /\ st' = [st EXCEPT ![r] = 2] /\ UNCHANGED <<net, votes, decision, told>>
Next == Collect \/ Decide \/ Tell \/ \E r \in R : Vote(r) \/ Learn(r)
Inv == \A r \in R : st[r] # 2
====
