"""The file to which `--output` writes the explanation of a log or a history."""

from __future__ import annotations

from pathlib import Path

from spectrace.core.interface.errors import UsageError


def validate_output_path(output: str | Path | None) -> None:
    """Raises UsageError if the output is no file."""
    if str(output) == "-":
        raise UsageError("--output needs a file", "`--explain --json` prints the steps")
