"""One interface to a model of either language, for the tools that follow its steps in Python."""
