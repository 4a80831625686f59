---- MODULE Pointers ----
EXTENDS TLC
CONSTANT Node
VARIABLE next

Init == next = [n \in Node |-> n]
Next == \E n, m \in Node : next' = [next EXCEPT ![n] = m]
Swaps == Permutations(Node)
====
