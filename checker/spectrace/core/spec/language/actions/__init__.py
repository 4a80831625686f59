"""Translates and checks the bodies of actions."""
