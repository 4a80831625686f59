"""Tools around the checker: editors, the explorer, sweeps, exports and the pytest plugin."""
