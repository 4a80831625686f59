"""Specs in which any expression of the right type may stand anywhere. See ../README.md."""
