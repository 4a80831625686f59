"""Does the recorded behaviour of an implementation belong to a spec?

Each subpackage imports only those listed before it:

logs        log files: encodings, layouts, lines
events      lines as events in one order, as a binding or a file of rules describes them
following   a spec that runs along with given steps, and its properties
objects     histories of clients against a sequential object: linearizability
explaining  logs against a spec, by a binding
records     records of `spectrace run` against a spec, without a binding
mutation    small changes of a log: how many are rejected
"""

from spectrace.conformance.logs.event_log import EventLog

__all__ = ["EventLog"]
