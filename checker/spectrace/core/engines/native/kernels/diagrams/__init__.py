"""The kernels of decision diagrams, for engines/symbolic/."""
