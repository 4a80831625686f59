---- MODULE Replacements ----
EXTENDS Counter, FiniteSets
CONSTANTS Nodes, Mixed, Table(_)
Original == INSTANCE Counter
None == CHOOSE n : n \notin Nodes
Small == 0..3
Double(n) == 2 * n
LaterStart == Original!Start + 1

ASSUME Cardinality(Nodes) = 2 /\ None \notin Nodes /\ Mixed = {{"a"}, {}}
ASSUME Table(1) = "one" /\ Table(2) = "two"
ASSUME Cardinality(Nat) = 4
====
