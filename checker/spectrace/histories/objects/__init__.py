"""Linearizability: histories of clients, checked against a sequential object."""
