"""`spectrace extract`: text logs as input for `validate`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import Exit, arguments
from spectrace.core.interface.files import OutputKind, spec_files
from spectrace.core.interface.reports import (
    NotChecked,
    TextDocument,
    file_of,
    format_count,
)


@dataclass(kw_only=True)
class Extracted(TextDocument):
    """The result of `extract`.

    Attributes:
        events: one for each line of `text` but the first, which is a header.
        counts: the lines that were read and left out, and the events of each rule.
        warnings: what may have been lost.
        summary: the counts and `not_checked` as lines of text.
    """

    events: list[dict[str, Any]] = field(repr=False)
    counts: dict[str, Any] = field(default_factory=dict, repr=False)
    warnings: list[str] = field(default_factory=list, repr=False)
    summary: list[str] = field(default_factory=list, repr=False)
    omissions: list[NotChecked] = field(default_factory=list, repr=False)

    @property
    def verdict_exit(self) -> int:
        return Exit.OK  # only its gaps make the verdict "unknown"

    @property
    def not_checked(self) -> list[NotChecked]:
        """The rules that matched no line, and the lines and fields that were left out."""
        return self.omissions

    def data(self) -> dict[str, Any]:
        return {**super().data(), "not_checked": self.not_checked_data()}


@arguments.validate_arguments
def extract(
    rules: str | Path,
    logs: str | Path | Sequence[str | Path],
    *,
    output: str | Path | None = None,
    strict: bool = False,
) -> Extracted:
    """Makes a log that `validate` can read from text logs, by regular expressions.

        for event in spectrace.extract("events.toml", ["a.log", "b.log"]).events:
            print(event["at"], event["ev"])

    rules: a TOML file that says how lines look and what they are.  logs: one for each node.
    output: the file to write, which is compressed if its name ends in `.gz`.
    strict: the exit code is 20 if an entry of `not_checked` is not intended. Raises UsageError.
    """
    from spectrace.logs.events.extract import encode_events, extract_events
    from spectrace.logs.events.extract_report import ExtractionReport
    from spectrace.logs.events.extract_rules import read_rules

    names = arguments.validate_paths(logs=logs)
    file = file_of(output)
    report = ExtractionReport(read_rules(rules))
    header, *events = extract_events(report.rules, [Path(name) for name in names], report)
    content = encode_events([header, *events], "")
    if file:
        is_compressed = file.name.endswith(".gz")
        written = encode_events([header, *events], file.name) if is_compressed else content
        spec_files.write(file, written, OutputKind.EVENTS)
    details = {
        "rules": str(rules),
        "logs": names,
        "file": str(file) if file else None,
        "events": len(events),
    }
    counts = report.counts()
    warnings = report.warnings()
    extracted = Extracted(
        content.decode(),
        {**details, "counts": counts, "warnings": warnings},
        [f"{file}: {format_count(len(events), 'event')}"] if file else None,
        events=events,
        counts=counts,
        warnings=warnings,
        omissions=report.list_not_checked(),
    )
    extracted.strict = strict
    extracted.summary = [*report.summary(), *extracted.format_not_checked(verbose=True)]
    if extracted.gaps:
        extracted.verdict = "unknown"
    return extracted
