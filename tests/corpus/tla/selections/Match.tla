---- MODULE Match ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLES can, job
vars == <<can, job>>
P == 1..N
Ok(f) == \A p \in P : <<p, f[p]>> \in can /\ \A q \in P : p < q => f[p] # f[q]
Init == /\ can \in {r \in SUBSET (P \X P) : \A S \in SUBSET P : Cardinality({e[2] : e \in {x \in r : x[1] \in S}}) >= Cardinality(S)}
        /\ job = [p \in P |-> 0]
Assign == job[1] = 0 /\ job' \in {f \in [P -> P] : Ok(f)} /\ UNCHANGED can
Reset == job[1] # 0 /\ job' = [p \in P |-> 0] /\ UNCHANGED can
Spec == Init /\ [][Assign \/ Reset]_vars /\ WF_vars(Assign)
Hall == job[1] = 0 => ENABLED Assign
Often == []<>Ok(job)
====
