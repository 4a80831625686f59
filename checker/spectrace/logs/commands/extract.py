"""`spectrace extract`: text logs as input for `validate`."""

from __future__ import annotations

from pathlib import Path

from spectrace.core.interface.commands import Flag, derive_flags, is_stdout, print_lines
from spectrace.core.interface.reports import print_document
from spectrace.logs.api.extract import extract

FLAGS = [
    Flag("RULES", "A TOML file of rules that turn lines into events."),
    Flag("LOG...", "Text logs (.gz too), one for each node.", "logs", list[str]),
]


@derive_flags(extract, FLAGS)
def command(rules: str, logs: list[str], output: Path | None, json: bool, strict: bool) -> int:
    """Make a log that `validate` can read from text logs, by regular expressions.

    Without -o the events go to standard output, one JSON object per line. The count for each rule
    and what was left out go to standard error.

    Exit codes: 0 done, 1 usage or an error in the rules, 20 lines were left out.
    """
    is_stdout(output, json)  # rejects `-o -` with --json before the work starts
    extracted = extract(rules, logs, output=output, strict=strict)
    code = print_document(extracted, json)
    if not json:
        print_lines(extracted.summary, aside=True, wrap=True)
    return code
