"""The error that ends a command when an audit refutes a verdict."""

from __future__ import annotations

import shlex
from collections.abc import Iterable
from typing import TYPE_CHECKING

from spectrace.base.errors import AuditError
from spectrace.base.version import __version__

if TYPE_CHECKING:
    from spectrace.report.text import Lines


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


def add_reproducer(error: AuditError, words: Iterable[str]) -> None:
    """Names the command that shows the disagreement again."""
    error.reproducer = shlex.join(["spectrace", *words])
    error.hint = f"please report it with the spec and this command: {error.reproducer}"
