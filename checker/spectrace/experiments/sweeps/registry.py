"""The commands that `spectrace sweep` can run.

A `RunKind` (kind.py) describes a command: its settings, how to execute it, and its *figures*, the
numbers that it measures. Each is named as `module:name` and imported on demand, because the checker
must not depend on the cluster code in `spectrace_impl`.
"""

from __future__ import annotations

from collections.abc import Iterable
from importlib import import_module

from spectrace.experiments.sweeps.kind import Figure, RunKind

MEASURED = {
    "check": "spectrace.experiments.sweeps.measured:CHECK",
    "prove": "spectrace.experiments.sweeps.measured:PROVE",
    "simulate": "spectrace.experiments.sweeps.measured:SIMULATE",
    "run": "spectrace_impl.sweep_kinds:RUN",
    "compare": "spectrace_impl.sweep_kinds:COMPARE",
}


def kind_of(command: str) -> RunKind:
    module, name = MEASURED[command].split(":")
    run_kind = getattr(import_module(module), name)
    assert isinstance(run_kind, RunKind)
    return run_kind


def figures_of_commands(commands: Iterable[str]) -> dict[str, Figure]:
    """The figures that these commands can measure, by name."""
    kinds = map(kind_of, dict.fromkeys(commands))
    return {figure.name: figure for kind in kinds for figure in kind.figures}
