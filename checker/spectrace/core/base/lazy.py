"""Imports and patterns that wait for their first use: a command loads only what it needs."""

from __future__ import annotations

import re
from collections.abc import Callable
from importlib import import_module
from typing import Any, AnyStr, cast


class _LazyPattern:
    def __init__(self, pattern: str | bytes, flags: int) -> None:
        self._arguments: tuple[Any, int] = pattern, flags

    def __getattr__(self, name: str) -> Any:
        member = vars(self)[name] = getattr(re.compile(*self._arguments), name)
        return member


def compile_on_use(pattern: AnyStr, flags: int = 0) -> re.Pattern[AnyStr]:
    """As `re.compile`, which takes up to a millisecond, for a pattern that few runs need."""
    return cast("re.Pattern[AnyStr]", _LazyPattern(pattern, flags))


# an import below `if TYPE_CHECKING:`, with its module and its names
IMPORT = compile_on_use(r"^    from (\S+) import (?:\(([^)]*)\)|(.*))", re.MULTILINE)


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
