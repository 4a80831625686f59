"""A `.spec` instance as a state machine, with its display and its scenarios."""
