"""Writes *records*: the NDJSON logs of `spectrace run`, with a line for each step of each node.

record.py has the format, journal.py the files of one real node, and merge.py joins those of several
nodes. spectrace_impl/records/ reads them, and checks them against the spec.
"""
