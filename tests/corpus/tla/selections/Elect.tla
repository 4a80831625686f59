---- MODULE Elect ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANTS N, Bug
VARIABLES id, chan, st
vars == <<id, chan, st>>
P == 1..N
Nx(p) == (p % N) + 1
Init == /\ id \in {f \in [P -> P] : \A a, b \in P : a # b => f[a] # f[b]}
        /\ chan = [p \in P |-> <<>>] /\ st = [p \in P |-> "idle"]
Start(p) == st[p] = "idle" /\ st' = [st EXCEPT ![p] = "cand"] /\ chan' = [chan EXCEPT ![Nx(p)] = Append(@, id[p])] /\ UNCHANGED id
Recv(p) == /\ chan[p] # <<>> /\ st[p] # "idle" /\ UNCHANGED id
           /\ LET m == Head(chan[p]) IN
              IF m = id[p] THEN st' = [st EXCEPT ![p] = "leader"] /\ chan' = [chan EXCEPT ![p] = Tail(@)]
              ELSE IF m > id[p] \/ Bug THEN st' = st /\ chan' = [chan EXCEPT ![p] = Tail(@), ![Nx(p)] = Append(@, m)]
              ELSE st' = st /\ chan' = [chan EXCEPT ![p] = Tail(@)]
Next == \E p \in P : Start(p) \/ Recv(p)
Spec == Init /\ [][Next]_vars /\ \A p \in P : WF_vars(Start(p)) /\ WF_vars(Recv(p))
One == Cardinality({p \in P : st[p] = "leader"}) <= 1
Wins == <>(st[CHOOSE p \in P : \A q \in P : id[q] <= id[p]] = "leader")
====
