"""Finds the behaviours of a spec that explain a log, or the reason why there is none."""
