"""Reads and checks *records*: the NDJSON logs that `spectrace run` writes as it executes a spec.

A record has a line for each step of each node, in the spec's own names. So unlike the log of
another system, it needs no binding (a file that maps log lines to steps) and no search.

record.py is the entry point for `spectrace validate`. replay.py checks one line after another, and
follower.py takes the same steps in the spec and checks its properties. `drive --replay`, `explore`
and `mutate` read records through machine.py, resuming.py and mutation.py. ../runtime/records/
writes them.
"""
