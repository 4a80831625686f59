---- MODULE Late ----
\* A guard fails in all states of the last level, and in none before.
EXTENDS Strings
Picks == (CHOOSE v \in Value : msgs # {}) # None
Deep == Cardinality(msgs) = MaxMessages => Picks
====
