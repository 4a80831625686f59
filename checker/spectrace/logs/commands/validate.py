"""`spectrace validate`: checks a log against a spec."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.interface.commands import (
    REPORT_FLAGS,
    SHARED,
    Flag,
    Printer,
    derive_flags,
    hooks,
    is_stdout,
    write_output,
)
from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import exists
from spectrace.core.interface.reports import write_stderr
from spectrace.logs.api.validate import validate

BINDING = Flag("--binding -b FILE", "Maps lines to steps (default: binding.toml beside the log).")
INSTANCE = Flag(
    "--instance -i NAME", "The instance (default: the binding's, or else the spec's defaults)."
)
FLAGS: list[Flag | str] = [
    Flag("LOG...", "Logs (NDJSON, OTLP), an ITF file, or `-`.", "traces", list[str]),
    INSTANCE,
    Flag(
        "--audit TIME",
        "Time for rechecking an ACCEPT with the reference interpreter: 10s, `full`, `off`.",
    ),
    Flag("--output -o FILE", "Write the steps that explain the log as an ITF trace.", kind=Path),
    *REPORT_FLAGS,
    "Common options",
    BINDING,
    Flag("--explain", "Also print the steps of the spec that explain the log."),
    Flag("--coverage", "Also report what was exercised and compared."),
    "How to read the log",
    SHARED["encoding"],
    Flag("--per SORT", "Check each identity of this sort in an instance of its own."),
    Flag("--follow -f", "Wait for more lines of a pipe or a rotating file."),
    Flag("--history", "Read LOG as a history, and check that it is linearizable against SPEC."),
    "Output",
    Flag(
        "--coverage-html FILE",
        "Write the spec as a page, with what never ran marked.",
        kind=Path,
    ),
]


def _show_progress(line: str) -> None:
    write_stderr(f"{line}\n")


@derive_flags(validate, FLAGS)
def command(
    printer: Printer,
    spec: str,
    traces: list[str],
    follow: bool,
    coverage: bool,
    history: bool,
    coverage_html: Path | None = None,
    **keywords: Any,
) -> int:
    """Check an implementation's log against a spec.

    With --history, check a history of clients instead, as `linearizable` does.

    Exit codes: 0 accepted, 1 usage error or unreadable log or binding, 2 error in the spec, 10
    assumption fails, 14 rejected (also by an evaluation error), 20 a limit was hit or there is
    a gap, 71 the audit contradicts an ACCEPT, 130 interrupted (with --follow: all lines so far are
    accepted).
    """
    if coverage_html and is_stdout(coverage_html):
        raise UsageError("--coverage-html needs a file")
    if history:
        for flag, keyword in {"--per": "per", "-D": "sizes"}.items():
            if keyword in keywords:
                raise UsageError(f"--history does not take {flag}")
        if follow or coverage or coverage_html or keywords.keys() & {"binding", "max_memory"}:
            raise UsageError(
                "--history takes neither --binding, --follow, --coverage nor --max-memory"
            )
        given = {name: value for name, value in keywords.items() if value is not False}
        return printer.print(hooks.linearizable(traces, spec, **given))
    if follow and not exists(traces[0]) and traces != ["-"]:
        write_stderr(f"waiting for {traces[0]}\n")
    answer = validate(spec, traces, follow=follow, progress=_show_progress, **keywords)
    if coverage_html and answer.spec_coverage:
        write_output(coverage_html, answer.coverage_html())
    return printer.print(answer, lines=answer.lines(coverage, printer.verbose))
