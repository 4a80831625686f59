"""Symbolic values and states over sorts without a size."""
