"""The reference engine, and specs compiled to Python functions."""
