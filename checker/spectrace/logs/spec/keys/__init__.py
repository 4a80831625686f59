"""Checks each key in a small instance of its own, where keys cannot affect each other."""
