"""Checks an implementation's logs, records and histories against a spec.

Each subpackage imports only those listed before it:

logs        log files: encodings, layouts, lines
events      lines as events in one order, as a binding or a file of rules describes them
objects     histories of clients against a sequential object: linearizability
isolation   histories of transactions against an isolation level
validation  logs against a spec, by a binding
watching    steps of running code, as they happen
diagnosis   why a log is rejected
guessing    a first binding for a log
mutation    small changes of a log: how many are rejected
spec        what only `.spec` offers: types, messages, footprints, records of `spectrace run`
tla         what TLA+ needs: constants from the log, and lines without a binding
api         the library functions and their results
"""

from spectrace.logs.files.event_log import EventLog

__all__ = ["EventLog"]
