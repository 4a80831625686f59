---- MODULE Lock ----
EXTENDS Integers, FiniteSets, TLC
CONSTANTS Client, Careful, MaxTurns
ASSUME Positive == MaxTurns > 0
VARIABLES phase, turns
vars == <<phase, turns>>

Holders == {c \in Client : phase[c] = "holding"}
Init == phase = [c \in Client |-> "idle"] /\ turns = 0

Take(c) == /\ phase[c] = "idle"
           /\ Careful => Holders = {}
           /\ phase' = [phase EXCEPT ![c] = "holding"]
           /\ turns' = turns + 1

Release(c) == /\ phase[c] = "holding"
              /\ phase' = [phase EXCEPT ![c] = "idle"]
              /\ UNCHANGED turns

Next == \E c \in Client : Take(c) \/ Release(c)
Spec == Init /\ [][Next]_vars

TypeOK == phase \in [Client -> {"idle", "holding"}]
Exclusive == \A a, b \in Client : phase[a] = "holding" /\ phase[b] = "holding" => a = b
Few == turns <= MaxTurns
Symmetry == Permutations(Client)
====
