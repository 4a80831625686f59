"""Validates logs against TLA+, which has no types, and needs no binding for simple lines."""
