"""The error that ends a command when an audit refutes `holds`."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Mapping, Sequence
from importlib import import_module
from typing import TYPE_CHECKING

from spectrace.base.errors import AuditError

if TYPE_CHECKING:
    from spectrace.auditing.reference import Refuted
    from spectrace.core.typed.instance import Instance


def disagreement(instance: Instance, refuted: Refuted, engine: str) -> AuditError:
    """The error for a refutation, with its trace.

    `engine` names what said `holds`, such as "the search".
    """
    from spectrace.report import text as report

    version = import_module("spectrace").__version__
    lines = [
        f"the audit refutes `holds`, which is a bug in spectrace {version}",
        f"  {report.format_title(instance).plain}",
        f"  {engine} found nothing wrong, but for the reference interpreter {refuted.finding}",
    ]
    if refuted.trace is not None:
        head = None if refuted.from_start else "from this stored state"
        lines += [
            "",
            *(line.plain.rstrip() for line in report.format_trace(instance, refuted.trace, head)),
            "",
        ]
    return AuditError(
        "\n".join(lines), "please report it with the spec; the same request gives the same result"
    )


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
