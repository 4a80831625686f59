"""What a TLA+ model means: its terms, its values, and the reference evaluator."""
