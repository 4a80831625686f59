---- MODULE Ticket ----
EXTENDS Integers, FiniteSets, Sequences, TLC
CONSTANT P
VARIABLES q, pc
vars == <<q, pc>>
Init == q = <<>> /\ pc = [p \in P |-> "idle"]
Ask(p) == pc[p] = "idle" /\ q' = Append(q, p) /\ pc' = [pc EXCEPT ![p] = "wait"]
Enter(p) == pc[p] = "wait" /\ Head(q) = p /\ pc' = [pc EXCEPT ![p] = "cs"] /\ UNCHANGED q
Leave(p) == pc[p] = "cs" /\ q' = Tail(q) /\ pc' = [pc EXCEPT ![p] = "idle"]
Next == \E p \in P : Ask(p) \/ Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_vars /\ \A p \in P : WF_vars(Enter(p)) /\ WF_vars(Leave(p))
Fair == \A p \in P : pc[p] = "wait" ~> pc[p] = "cs"
Sym == Permutations(P)
====
