"""Kernels of random walks: plain ones, swarm walks, and the minimisation of counterexamples."""
