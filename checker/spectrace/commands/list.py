"""`spectrace list`: the shipped protocols."""

from __future__ import annotations

from spectrace.commands import options
from spectrace.report.output import print_json, print_lines
from spectrace.tools.catalog import shipped


def command(json: options.Json = False) -> int:
    """List the shipped protocols.

    Every command that takes a SPEC accepts these names. `spectrace show NAME` lists the instances
    of a protocol.
    """
    protocols = shipped()
    if json:
        print_json(
            {"protocols": [{"name": name, "description": text} for name, text in protocols.items()]}
        )
    else:
        width = max(map(len, protocols), default=0)
        print_lines([f"{name:{width}}  {text}" for name, text in protocols.items()])
    return 0
