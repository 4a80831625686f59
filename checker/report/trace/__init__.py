"""Behaviours as data: plain JSON for `--json`, ITF (the Informal Trace Format of Apalache and Quint) in both directions, and
traces of TLC.

Plain JSON is easy to read: identities by name, sets sorted, maps by their keys.  ITF loses nothing:
`decode(t, encode(t, v)) == v` for each value v of a type t.  In ITF an identity is a string; options and messages are variants,
`{"tag": …, "value": …}`.
"""

from spectrace.checker.report.trace.frames import Frame, frames, itf_text
from spectrace.checker.report.trace.plain import Plain
from spectrace.checker.report.trace.reading import begins_log, is_trace, read_itf
from spectrace.checker.report.trace.states import loop_of, names_in, states_from_itf
from spectrace.checker.report.trace.values import ITF_NONE, Itf, integer
from spectrace.checker.report.trace.writing import document, to_itf

__all__ = [
    "ITF_NONE",
    "Frame",
    "Itf",
    "Plain",
    "begins_log",
    "document",
    "frames",
    "integer",
    "is_trace",
    "itf_text",
    "loop_of",
    "names_in",
    "read_itf",
    "states_from_itf",
    "to_itf",
]
