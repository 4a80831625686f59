"""Checks the steps of running code as they happen, against a model of either language."""
