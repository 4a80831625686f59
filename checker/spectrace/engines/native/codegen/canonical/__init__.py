"""Compiles the functions from which the canonical form of a state is computed."""
