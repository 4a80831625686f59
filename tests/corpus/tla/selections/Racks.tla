---- MODULE Racks ----
EXTENDS Integers, FiniteSets, Sequences, TLC
VARIABLES rep, down
vars == <<rep, down>>
N == 1..6
K == {"a", "b"}
Good(r, d) == \A k \in K : Cardinality(r[k]) = 2 /\ r[k] \cap d = {} /\ \E x, y \in r[k] : x % 2 # y % 2
Init == down = {} /\ rep \in {r \in [K -> SUBSET N] : Good(r, {}) /\ r["a"] # r["b"]}
Fail == down = {} /\ down' \in {d \in SUBSET N : Cardinality(d) = 1} /\ UNCHANGED rep
Heal == ~Good(rep, down) /\ rep' = [k \in K |-> CHOOSE s \in SUBSET (N \ down) : Cardinality(s) = 2 /\ (rep[k] \ down) \subseteq s /\ \E x, y \in s : x % 2 # y % 2] /\ UNCHANGED down
Back == down # {} /\ down' = {} /\ UNCHANGED rep
Spec == Init /\ [][Fail \/ Heal \/ Back]_vars /\ WF_vars(Heal)
Often == []<>Good(rep, down)
Stays == <>[]Good(rep, down)
====
