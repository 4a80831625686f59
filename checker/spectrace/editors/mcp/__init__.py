"""The Model Context Protocol server.

server.py has the tools. inputs.py writes the texts that they get to files, and running.py runs a
command on those. states.py keeps a TLA+ counterexample, and answers questions about its states.
"""
