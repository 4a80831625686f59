"""Mutation testing of a spec and its binding: small changes of a log should be rejected."""
