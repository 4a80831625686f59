"""Kernels that evaluate candidate lemmas in sampled states, for `prove`."""
