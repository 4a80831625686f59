"""Imports a name of the interface when it is used, so that a command loads only what it needs."""

from __future__ import annotations

import re
from collections.abc import Callable
from importlib import import_module
from typing import Any

# an import below `if TYPE_CHECKING:`, with its module and its names
IMPORT = re.compile(r"^    from (\S+) import (?:\(([^)]*)\)|(.*))", re.MULTILINE)


def import_on_use(module: str, file: str) -> Callable[[str], Any]:
    """The `__getattr__` of a module, for the names that it imports for the type checker."""
    origins = _read_imports(file)

    def get(name: str) -> Any:
        if name not in origins:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        home, original = origins[name]
        try:
            return getattr(import_module(home), original)
        except AttributeError:
            return import_module(f"{home}.{original}")

    return get


def _read_imports(file: str) -> dict[str, tuple[str, str]]:
    """For each name, its module and its name there."""
    with open(file, encoding="utf-8") as source:
        imports = IMPORT.findall(source.read())
    origins = {}
    for home, in_parentheses, on_one_line in imports:
        for item in (in_parentheses or on_one_line).split(","):
            if words := item.split():  # `name`, or `name as alias`
                origins[words[-1]] = home, words[0]
    return origins
