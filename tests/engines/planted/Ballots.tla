------------------------------ MODULE Ballots ------------------------------
(* The benchmarks' Paxos, with quorums of any size. *)
EXTENDS Paxos
CONSTANT Size
Sized == {Q \in SUBSET Acceptor : Cardinality(Q) >= Size}
=============================================================================
