"""Kernels that check liveness and refinement on the states that a search has stored."""
