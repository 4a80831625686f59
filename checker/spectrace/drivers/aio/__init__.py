"""Runs the code under test on an event loop that the driver controls."""
