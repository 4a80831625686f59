"""Fair cycles in the graph of the states that a search has found."""
