"""The generated Python module of an instance, and the errors for specs that cannot become Python
code.
"""

from __future__ import annotations

from functools import lru_cache
from types import CodeType
from typing import Any

from spectrace.base.python_code import without_syntax_warnings
from spectrace.core.typed import ir
from spectrace.core.typed.instance import Instance
from spectrace.engines.python.helpers import LIBRARY

INDENT = "    "


class DomainTooLarge(Exception):
    """The expression at `node` lists all values of a huge type."""

    def __init__(self, node: ir.Node, size: int) -> None:
        super().__init__(
            f"this goes through {size:,} values"
            if size < 1 << 64
            else "this goes through more values than can be counted"
        )
        self.node = node


class NotLocal(Exception):
    """The code of a process reads or writes variables of other processes at `node`."""

    def __init__(self, node: ir.Node, text: str) -> None:
        super().__init__(text)
        self.node = node


class GeneratedModule:
    """The source of the functions of an instance, and the values that it refers to by name."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.space: dict[str, Any] = dict(LIBRARY)
        self.parts: list[str] = []
        self.sites: list[ir.Node] = []
        self._known: dict[Any, str] = {}

    def keep(self, value: Any, prefix: str, key: Any = None) -> str:
        """A global name for a value.  Equal keys get the same name."""
        key = key if key is not None else (prefix, id(value))
        if key not in self._known:
            self._known[key] = name = f"{prefix}{len(self._known)}"
            self.space[name] = value
        return self._known[key]

    def site(self, node: ir.Node) -> int:
        """The number of a statement; an action returns it if the statement disables it."""
        self.sites.append(node)
        return len(self.sites) - 1

    def add(self, lines: list[str]) -> None:
        self.parts.append("\n".join(lines) + "\n")

    @property
    def source(self) -> str:
        """The source of the module."""
        return "\n\n".join(self.parts)

    def execute(self) -> dict[str, Any]:
        """Compiles and runs the module.  Returns its namespace, which holds the functions."""
        exec(_code(self.source, self.instance.model.name), self.space)
        return self.space


@lru_cache(maxsize=256)
def _code(source: str, name: str) -> CodeType:
    """Cached, since several logs or seeds of one spec often need the same module."""
    with without_syntax_warnings():
        return compile(source, f"<{name}>", "exec")
