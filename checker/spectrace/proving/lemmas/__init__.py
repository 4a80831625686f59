"""Finds lemmas for proofs by induction, from the reachable states of small instances."""
