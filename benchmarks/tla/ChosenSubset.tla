---- MODULE ChosenSubset ----
\* A small model whose CHOOSE has millions of subsets before the first majority.
EXTENDS Naturals, FiniteSets
VARIABLE x
Init == x = CHOOSE s \in SUBSET (1..23) : 2 * Cardinality(s) > 23
Next == UNCHANGED x
====
