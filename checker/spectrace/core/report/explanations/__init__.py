"""Explains why a property is false, an action is disabled, or a behaviour is fair."""
