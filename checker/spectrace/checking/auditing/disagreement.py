"""The error that ends a command when an audit refutes a verdict."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Mapping, Sequence
from importlib import import_module
from typing import TYPE_CHECKING

from spectrace.base.errors import AuditError
from spectrace.checking.auditing.interface import Path, Refuted
from spectrace.engines.results import Trace

if TYPE_CHECKING:
    from spectrace.report.text import Lines
    from spectrace.spec.typed.instance import Instance


def report_bug(title: str, engine: str, finding: str, trace: Lines) -> AuditError:
    """The error for a refutation. `engine` names what gave the verdict, such as "the search"."""
    version = import_module("spectrace").__version__
    lines = [
        f"the audit refutes the verdict, which is a bug in spectrace {version}",
        f"  {title}",
        f"  {engine} did not find it, but for the reference interpreter {finding}",
    ]
    if trace:
        lines += ["", *(line.plain.rstrip() for line in trace), ""]
    return AuditError(
        "\n".join(lines), "please report it with the spec; the same request gives the same result"
    )


def disagreement(instance: Instance, refuted: Refuted, engine: str) -> AuditError:
    """`report_bug` for an instance of a `.spec` file."""
    from spectrace.engines.replay import as_step
    from spectrace.report import text as report

    trace = refuted.trace
    head = None
    if isinstance(trace, Path):
        head = None if trace.from_start else "from this stored state"
        first, steps = trace.unwind()
        trace = Trace(first, tuple(as_step(*step) for step in steps))
    lines = [] if trace is None else report.format_trace(instance, trace, head)
    return report_bug(report.format_title(instance).plain, engine, refuted.finding, lines)


def add_reproducer(error: AuditError, words: Iterable[str]) -> None:
    """Names the command that shows the disagreement again."""
    error.reproducer = shlex.join(["spectrace", *words])
    error.hint = f"please report it with the spec and this command: {error.reproducer}"


def instance_flags(
    instance: Instance, sizes: Mapping[str, int | bool | str] | None, faults: str | Sequence[str]
) -> list[str]:
    """The words of a command line that select an instance."""
    words = [instance.model.source.name, "-i", instance.name]
    for name, value in (sizes or {}).items():
        text = str(value).lower() if isinstance(value, bool) else value
        words += ["-D", f"{name}={text}"]
    if faults:
        words += ["--faults", faults if isinstance(faults, str) else ",".join(faults)]
    return words
