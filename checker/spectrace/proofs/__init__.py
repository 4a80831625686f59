"""Proofs with a solver: answering queries, examining refuted ones, and finding lemmas."""
