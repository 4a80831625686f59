"""Finds values for the sizes that a spec leaves out (core/rooms.py), by searching with more and more room."""
