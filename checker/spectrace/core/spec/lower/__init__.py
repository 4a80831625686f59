"""Turns an instance into a total program over packed states."""
