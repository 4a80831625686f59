"""`check` and `simulate` for TLA+ modules with their configurations."""
