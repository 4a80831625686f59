"""A TLA+ model as a state machine, with its display and the solver for one named action."""
