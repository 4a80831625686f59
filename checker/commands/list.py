"""`spectrace list`: the shipped protocols."""

from __future__ import annotations

import re

from spectrace.checker import arguments, library
from spectrace.checker.commands import options
from spectrace.checker.report.output import print_json, print_lines

DESCRIPTION = re.compile(r'\s*protocol +\w+\s+"([^"]*)"')  # a regex, since parsing all specs takes seconds


@arguments.validate_arguments
def shipped() -> dict[str, str]:
    """The shipped protocols, each with its description.

        for name, description in spectrace.shipped().items():
            print(name, "-", description)

    Every function that takes a spec takes these names, too."""
    found = {name: DESCRIPTION.match(path.read_text(encoding="utf-8")) for name, path in library.shipped_specs().items()}
    return {name: " ".join(text[1].split()) if text else "" for name, text in found.items()}


def command(json: options.Json = False) -> int:
    """List the shipped protocols.

    Wherever a command takes a SPEC, it takes these names, too.  `spectrace show NAME` lists the instances of one."""
    known = shipped()
    if json:
        print_json({"protocols": [{"name": name, "description": text} for name, text in known.items()]})
    else:
        wide = max(map(len, known), default=0)
        print_lines([f"{name:{wide}}  {text}" for name, text in known.items()])
    return 0
