---- MODULE Orders ----
EXTENDS Naturals, TLC
CONSTANTS Nodes, Early
VARIABLES alpha, history, omega
First(S) == CHOOSE s \in S : TRUE

\* The configuration, then the words of this module, those of Naturals, and the literals.
ASSUME First({"literal", "alpha", "configured"}) = "configured"
ASSUME First({"literal", "b", "omega"}) = "omega"
ASSUME First({"literal", "b", "a"}) = "a"
ASSUME First({"zebra", "ant"}) = "zebra"

Init == alpha \in Nodes /\ history \in Nodes /\ omega \in Nodes
Next == UNCHANGED <<alpha, history, omega>>
Symmetry == Permutations(Nodes)
\* The least permutation depends on which variable is compared first.
View == <<alpha, omega>>
====
