"""A node of a real cluster: TCP, SQLite and timers around a `Core`, which takes the spec's steps.

host.py connects the parts. embedded.py runs it in any asyncio program, and process.py as a process
of its own, for `spectrace run`.
"""
