"""A model as drivers need it: a `StateMachine` with numbered steps and plain values."""
