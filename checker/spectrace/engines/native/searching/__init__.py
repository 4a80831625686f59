"""Breadth-first search in memory and from disk.

It knows no spec, only rows of bits and the addresses of functions.
"""
