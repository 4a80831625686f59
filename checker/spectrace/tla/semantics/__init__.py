"""The untyped core: the terms, values and meaning of TLA+ models."""
