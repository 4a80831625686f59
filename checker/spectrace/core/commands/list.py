"""`spectrace list`: the shipped protocols."""

from __future__ import annotations

from textwrap import shorten

from spectrace.core.commands.deriving import derive_flags
from spectrace.core.manual.catalog import shipped
from spectrace.core.report.output import print_json, print_lines
from spectrace.core.report.text.styles import COLUMNS


@derive_flags(shipped)
def command(json: bool) -> int:
    """List the shipped protocols.

    Every command that takes a SPEC accepts these names. `spectrace show NAME` gives the whole
    description of a protocol, and its instances.
    """
    protocols = shipped()
    if json:
        print_json(
            {"protocols": [{"name": name, "description": text} for name, text in protocols.items()]}
        )
    else:
        width = max(map(len, protocols), default=0) + 2
        print_lines(
            [
                name.ljust(width) + _summarize(text, COLUMNS - width)
                for name, text in protocols.items()
            ]
        )
    return 0


def _summarize(description: str, width: int) -> str:
    """A description up to its citation, shortened to fit."""
    return shorten(description.partition(" (")[0].removesuffix("."), width, placeholder=" …")
