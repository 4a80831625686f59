"""`spectrace guide`: the language on one page, for people and programs that write specs."""

from __future__ import annotations

from spectrace.core.commands.deriving import derive_flags
from spectrace.core.manual.guide import guide
from spectrace.core.report.output import print_json, write_stdout


@derive_flags(guide)
def command(json: bool) -> int:
    """Print the language on one page, with an example.

    It is meant to be read as a whole, also by programs that write specs."""
    if json:
        print_json(guide().data())
    else:
        write_stdout(guide().text)
    return 0
