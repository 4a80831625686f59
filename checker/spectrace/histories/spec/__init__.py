"""A `.spec` model as the sequential object of a history."""
