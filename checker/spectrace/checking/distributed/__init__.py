"""Searches and runs on several machines, by Ray."""
