---- MODULE ChosenSubset ----
\* A small model on which TLC is faster: CHOOSE rejects millions of subsets before a majority.
EXTENDS Naturals, FiniteSets
VARIABLE x
Init == x = CHOOSE s \in SUBSET (1..23) : 2 * Cardinality(s) > 23
Next == UNCHANGED x
====
