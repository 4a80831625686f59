"""Builds the error that ends a command when an audit refutes a verdict.

In the audit, the reference interpreter looks for a failure that a `holds` has missed. If it finds
one, spectrace has a bug. So instead of a verdict, the user gets the trace and a command to report.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from spectrace.core.base.errors import AuditError
from spectrace.core.base.version import __version__
from spectrace.core.system.shell import join_words

if TYPE_CHECKING:
    from spectrace.core.checking.auditing.interface import Refuted
    from spectrace.core.models.machine import StateMachine
    from spectrace.core.report.text import Lines


def report_bug(title: str, engine: str, finding: str, trace: Lines) -> AuditError:
    """The error for a refutation. `engine` names what gave the verdict, such as "the search"."""
    lines = [
        f"the audit refutes the verdict, which is a bug in spectrace {__version__}",
        f"  {title}",
        f"  {engine} did not find it, but for the reference interpreter {finding}",
    ]
    if trace:
        lines += ["", *(line.plain.rstrip() for line in trace), ""]
    return AuditError(
        "\n".join(lines), "please report it with the spec; the same request gives the same result"
    )


def report_refutation(machine: StateMachine, refuted: Refuted, engine: str) -> AuditError:
    from spectrace.core.models.opening import make_presenter  # slow to import
    from spectrace.core.models.search import Path

    presenter = make_presenter(machine)
    trace = refuted.trace
    is_stored = isinstance(trace, Path) and not trace.from_start
    if isinstance(trace, Path):
        trace = presenter.make_trace(trace)
    lines = []
    if trace is not None:
        shown = presenter.show(trace)
        lines = shown.lines("from this stored state") if is_stored else shown.lines()
    return report_bug(presenter.title_with_sizes, engine, refuted.finding, lines)


def add_reproducer(error: AuditError, words: Iterable[str]) -> None:
    """Names the command that shows the disagreement again."""
    error.reproducer = join_words(["spectrace", *words])
    error.hint = f"please report it with the spec and this command: {error.reproducer}"
