---- MODULE QuorumTheorems ----
\* Only proofs use its own names.
EXTENDS Quorum, Integers, FiniteSets, TLAPS
====
