"""Checks an implementation's logs, records and histories against a spec.

Each subpackage imports only those listed before it:

plain       plain values, read as those of a spec
logs        log files: encodings, layouts, lines
events      lines as events in one order, as a binding or a file of rules describes them
monitor     a spec that runs along with given steps, and its properties
objects     histories of clients against a sequential object: linearizability
validation  logs against a spec, by a binding
records     records of `spectrace run` against a spec, without a binding
mutation    small changes of a log: how many are rejected
watching    steps of running code, and logs, in one small instance for each key
api         the library functions and their results
"""

from spectrace.conformance.logs.event_log import EventLog

__all__ = ["EventLog"]
