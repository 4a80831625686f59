"""Checks the logs of an implementation against a spec: `validate`, `watch`, `extract`, `mutate`.

A log is accepted if some behaviour of the spec explains all its lines. The user writes a *binding*,
a TOML file that says which steps of the spec a line stands for, and which fields equal which
variables. An *event* is a line, or a group of lines, that counts as atomic. The spec is in TLA+ or
in spectrace's own language, `.spec`.

    file ─ files/ ─▶ lines ─ events/ ─▶ events ─ validation/ ─▶ verdict ─ diagnosis/ ─▶ report

Each package imports only those listed before it:

    files       log files: encodings, layouts, lines
    events      lines as events in one order, as a binding or a file of rules describes them
    compiled    a `.spec` instance as Python code that takes one given step
    validation  the search for a behaviour of the spec that explains the events
    watching    steps of running code, as they happen
    diagnosis   why a log is rejected
    guessing    a first binding for a log
    mutation    small changes of a log: how many are rejected
    spec        what only `.spec` offers: types, messages, footprints (read and write sets), Z3
    tla         what TLA+ needs: constants from the log, lines without a binding, footprints
    api         the library functions and their results

Tests: python -m pytest tests/logs
"""

from spectrace.logs.files.event_log import EventLog

__all__ = ["EventLog"]
