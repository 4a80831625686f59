"""Runs a spec along a given sequence of steps, and checks its properties after each."""
