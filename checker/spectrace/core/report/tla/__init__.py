"""Results for TLA+ models, in the names and the syntax of the user."""
