---- MODULE Tree ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT N
VARIABLES par, done
vars == <<par, done>>
P == 1..N
Init == /\ par \in [P -> 0..N] /\ par[1] = 0
        /\ \A p \in 2..N : par[p] # 0 /\ par[p] < p /\ (par[par[p]] # 0 => par[par[par[p]]] = 0)
        /\ done \in SUBSET P /\ \A p \in done : \A c \in P : par[c] # p
        /\ Cardinality(done) <= 1
Up(p) == p \notin done /\ {c \in P : par[c] = p} \subseteq done /\ done' = done \cup {p} /\ UNCHANGED par
Spec == Init /\ [][\E p \in P : Up(p)]_vars /\ \A p \in P : WF_vars(Up(p))
Ends == <>(done = P)
====
