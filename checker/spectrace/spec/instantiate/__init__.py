"""Turns a model and its sizes into a finite instance."""
