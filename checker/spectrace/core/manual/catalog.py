"""`spectrace list`: the shipped protocols."""

from __future__ import annotations

import re

from spectrace.core.base import arguments, spec_files

# a regex, since parsing all specs takes seconds
DESCRIPTION = re.compile(r'\s*protocol +\w+\s+"([^"]*)"')


@arguments.validate_arguments
def shipped() -> dict[str, str]:
    """The shipped protocols, each with its description.

        for name, description in spectrace.shipped().items():
            print(name, "-", description)

    Every function that takes a spec takes these names, too."""
    matches = {
        name: DESCRIPTION.match(path.read_text(encoding="utf-8"))
        for name, path in spec_files.shipped_specs().items()
    }
    return {name: " ".join(text[1].split()) if text else "" for name, text in matches.items()}
