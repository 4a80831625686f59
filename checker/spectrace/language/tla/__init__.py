"""The front end for TLA+: from modules and a configuration to an untyped `Model`."""
