---- MODULE ChosenSubset ----
\* A small model on which TLC is faster: CHOOSE rejects millions of subsets, one by one.
EXTENDS Naturals
VARIABLE x
Init == x = CHOOSE s \in SUBSET (1..24) : \A e \in 1..23 : e \in s
Next == UNCHANGED x
====
