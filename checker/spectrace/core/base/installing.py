"""Hints that say how to add packages to the environment in which spectrace runs."""

from __future__ import annotations

import sys
from importlib.util import find_spec
from pathlib import Path

from spectrace.core.system.shell import join_words


def suggest_install(*requirements: str) -> str:
    """Returns the shell command that installs these requirements beside spectrace.

    It names this environment, since the `python` of the user's shell may be another one.
    """
    environment = Path(sys.prefix)
    if (environment / "pipx_metadata.json").exists():
        command = ["pipx", "inject", environment.name]
    elif environment.parent.name.startswith("archive-v"):  # uvx makes it anew, in uv's cache
        return f"add to `uvx`: {join_words([x for name in requirements for x in ('--with', name)])}"
    elif find_spec("pip"):
        command = [sys.executable, "-m", "pip", "install"]
    else:  # uv makes its environments without pip, also those of `uv tool`
        command = ["uv", "pip", "install", "--python", sys.executable]
    return join_words([*command, *requirements])
