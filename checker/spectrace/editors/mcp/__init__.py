"""The Model Context Protocol (MCP) server, through which an AI agent can use the checker.

`spectrace mcp` starts it. A tool such as `check` runs the corresponding command of the command line
in a child process, and returns its output.

server.py has the tools. inputs.py writes the texts that they get to files, and running.py runs a
command on those. states.py saves a TLA+ counterexample, and answers questions about its states.
strict.py rejects unknown arguments and reports progress.
"""
