"""Writing lines of Python: names for values, nested blocks, and checks that raise a Fault."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from spectrace.core.typed import ir
from spectrace.engines.python.module import INDENT, GeneratedModule

NAME = re.compile(r"[A-Za-z_]\w*")


class Lines:
    """The lines of one function.  `env`: the Python names of the binders in scope."""

    def __init__(self, module: GeneratedModule) -> None:
        self.module = module
        self.instance = module.instance
        self.out: list[str] = []
        self.env: dict[str, str] = {}
        self.used: set[str] = set()  # variables that are read
        self.written: set[str] = set()
        self.faults = 0  # checks written so far
        self.fresh = 0  # names made so far
        # every local Python name, with the value of `fresh` when it was made; 0 for variables
        self.names: dict[str, int] = {}
        self.vars: dict[str, str] = {}  # the Python names of the variables

    def expr(self, e: ir.Expr) -> str:
        """Python text for an expression; see `Expressions`."""
        raise NotImplementedError

    def temp(self, text: str) -> str:
        """Assigns an expression to a new local.  Returns its name."""
        name = self.name("t")
        self.out.append(f"{name} = {text}")
        return name

    def name(self, base: str) -> str:
        self.fresh += 1
        name = f"{re.sub(r'[^A-Za-z0-9]', '_', base.split('#')[0])}_{self.fresh}"
        self.names[name] = self.fresh
        return name

    def atom(self, text: str) -> str:
        """The text itself if it is a name or number, else a new local with its value."""
        return text if NAME.fullmatch(text) or text.lstrip("-").isdigit() else self.temp(text)

    def inside(self, write: Callable[[], Any]) -> tuple[list[str], Any]:
        """The lines that `write` writes, and its result.  The lines are not added."""
        outer = self.out
        self.out = []
        result = write()
        lines = self.out
        self.out = outer
        return lines, result

    def nest(self, lines: list[str]) -> None:
        self.out += [INDENT + line for line in lines or ["pass"]]

    def fail(self, guard: str, call: str) -> None:
        """Adds a check: `call`, which raises a Fault, unless the guard holds."""
        if guard != "True":
            self.faults += 1
            self.out.append(f"if not ({guard}): {call}")

    def node(self, n: ir.Node) -> str:
        return self.module.keep(n, "N")

    def var(self, name: str, primed: bool = False) -> str:
        """The Python name for the value of a variable."""
        if not primed:
            self.used.add(name)
        key = name + ("'" if primed else "")
        if key not in self.vars:
            self.vars[key] = (
                f"{'w' if primed else 'v'}{len(self.vars)}_{re.sub(r'[^A-Za-z0-9]', '_', name)}"
            )
            self.names[self.vars[key]] = 0
        return self.vars[key]
