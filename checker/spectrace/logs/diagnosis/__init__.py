"""Explains why a log is rejected: the reasons, what would help, and a diagram."""
