"""Checks events as they happen, in one small instance of the spec for each key."""
