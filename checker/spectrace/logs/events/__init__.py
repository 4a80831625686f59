"""Turns log lines into ordered events.

Bindings and rule files describe events by expressions over the fields of a line.
"""
