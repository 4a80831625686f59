"""Finds values for the sizes that a spec leaves out (core/typed/capacities.py), by searching with
growing capacities.
"""
