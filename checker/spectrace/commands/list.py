"""`spectrace list`: the shipped protocols."""

from __future__ import annotations

from spectrace.commands import options
from spectrace.report.output import print_json, print_lines
from spectrace.tools.catalog import shipped


def command(json: options.Json = False) -> int:
    """List the shipped protocols.

    Wherever a command takes a SPEC, it takes these names, too.  `spectrace show NAME` lists the
    instances of one.
    """
    known = shipped()
    if json:
        print_json(
            {"protocols": [{"name": name, "description": text} for name, text in known.items()]}
        )
    else:
        wide = max(map(len, known), default=0)
        print_lines([f"{name:{wide}}  {text}" for name, text in known.items()])
    return 0
