"""Reads the trace that a driver of a TLA+ model is to replay."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.base.errors import UsageError
from spectrace.base.exits import Exit
from spectrace.base.spec_files import load_bytes
from spectrace.engines.results import Result, Trace
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.report.tla.values import states_from_itf
from spectrace.report.trace import read_itf
from spectrace.testing.replay import Script
from spectrace.testing.tla_spec import TlaSpec


def read_tla_script(spec: TlaSpec, source: Any) -> Script:
    """The path of a result, a trace, or a file in ITF or TLC's format. Raises UsageError."""
    trace = getattr(source, "trace", source)
    if isinstance(source, str | Path):
        states = states_from_itf(read_itf(load_bytes(Path(source)), str(source)))
        path = spec.find_path(states, [None] * (len(states) - 1))
    elif isinstance(trace, Trace) and isinstance(trace.drawer, ShownBehaviour):
        path = spec.find_path(trace.states, trace.drawer.labels)
    elif trace is None:
        raise UsageError(f"there is no trace to replay: the verdict is `{source.verdict}`")
    else:
        raise UsageError("for TLA+, `replay` must be a result or a trace of the module, or a file")
    if isinstance(source, Result) and source.verdict in ("violated", "deadlock"):
        return Script(path, source.property or "deadlock", source.exit)
    violation = spec.find_violation(path)
    return Script(path, violation, Exit.VIOLATED if violation else Exit.OK)
