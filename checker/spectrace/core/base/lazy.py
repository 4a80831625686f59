"""Imports and patterns that wait for their first use: a command loads only what it needs."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any, cast


class _LazyPattern:
    def __init__(self, pattern: str | bytes, flags: int) -> None:
        self._arguments: tuple[Any, int] = pattern, flags

    def __getattr__(self, name: str) -> Any:
        member = vars(self)[name] = getattr(re.compile(*self._arguments), name)
        return member


def compile_on_use[AnyStr: (bytes, str)](pattern: AnyStr, flags: int = 0) -> re.Pattern[AnyStr]:
    """A pattern that is compiled at its first use, since that takes up to a millisecond."""
    return cast("re.Pattern[AnyStr]", _LazyPattern(pattern, flags))


# Parsing the files with `ast` would add to the start of every command.
COMMENT = compile_on_use(r"#.*")
# an import below `if TYPE_CHECKING:`, with its module and its names
IMPORT = compile_on_use(r"^    from (\S+) import (?:\(([^)]*)\)|(.*))", re.MULTILINE)


def import_on_use(module: str, file: str) -> Callable[[str], Any]:
    """The `__getattr__` of a module, for the names that `file` imports for the type checker.

        if TYPE_CHECKING:
            from spectrace.core.base.errors import UsageError
        else:
            __getattr__ = import_on_use(__name__, __file__)

    Editors and mypy follow the ordinary import. At run time, it is read from the text of the file,
    and is made when somebody asks for `UsageError`.
    """
    origins = _read_imports(file)

    def get(name: str) -> Any:
        if name not in origins:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        return import_name(*origins[name])

    return get


def import_name(module: str, name: str) -> Any:
    """Does `from module import name`, for use in a `__getattr__`."""
    try:
        return getattr(__import__(module, fromlist=[name]), name)
    except AttributeError as error:  # Python would take it for a missing name, and drop it
        raise ImportError(f"cannot import {name!r} from {module!r}: {error}") from error


def _read_imports(file: str) -> dict[str, tuple[str, str]]:
    """For each name, its module and its name there."""
    with open(file, encoding="utf-8") as source:
        imports = IMPORT.findall(COMMENT.sub("", source.read()))
    origins = {}
    for home, in_parentheses, on_one_line in imports:
        for item in (in_parentheses or on_one_line).split(","):
            if words := item.split():  # `name`, or `name as alias`
                origins[words[-1]] = home, words[0]
    return origins
