"""Guesses a first binding for a log from the names and values of its fields."""
