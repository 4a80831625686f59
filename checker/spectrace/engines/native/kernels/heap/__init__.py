"""Kernels for TLA+: the heap of interned values, their operators, and the steps over them."""
