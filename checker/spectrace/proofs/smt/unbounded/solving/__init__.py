"""Ways to instantiate quantifiers where the solver does not succeed alone."""
