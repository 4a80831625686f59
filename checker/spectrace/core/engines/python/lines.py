"""Collects the lines of one Python function that is generated from a spec, and names its locals.

This is the base class of the writers of expressions and statements (expressions.py, source.py).
They pass values around as Python text, and add the statements that must run first to `out`. A
generated function gets the state as the dict `S`; a property also gets the next state `AFTER`, and
`LOG`, the messages that a log has sent.

Writers compare `checks` before and after writing something, to learn whether it can raise an
evaluation error. Only code that cannot may be skipped, or run where the spec would not run it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence

from spectrace.core.engines.python.module import INDENT, GeneratedModule

NAME = re.compile(r"[A-Za-z_]\w*")

MAX_NESTING = 30  # of conditional expressions; Python refuses 100 levels of indentation


def indent(lines: Iterable[str]) -> list[str]:
    return [INDENT + line for line in lines]


def format_tuple(items: Sequence[str]) -> str:
    return f"({', '.join(items)},)" if items else "()"


def _sanitise(name: str) -> str:
    return re.sub(r"[^A-Za-z0-9]", "_", name)


class FunctionWriter:
    """The body of a function that is being written, and its local names."""

    def __init__(self, module: GeneratedModule) -> None:
        self.module = module
        self.instance = module.instance
        self.out: list[str] = []  # the lines of the current block
        self.env: dict[str, str] = {}  # the Python names of the bound variables in scope
        self.vars: dict[str, str] = {}  # the Python names of the state variables, such as x and x'
        self.reads: set[str] = set()  # the state variables that are used, unprimed
        self.writes: set[str] = set()
        self.checks = 0  # the number of places written so far that can raise EvaluationError
        self.name_count = 0
        # For each local, `name_count` when it was made, or 0 for a state variable. That tells the
        # locals from before some code from its own.
        self.locals: dict[str, int] = {}
        self.log_queries: dict[str, str] = {}  # the names for the results of calls of LOG, by call
        self._flag_lines: set[str] = set()  # those that clear or test a flag of `add_branches`

    def name(self, base: str) -> str:
        """Returns a new local name. `base` may be a unique name of the IR, such as "v#3"."""
        self.name_count += 1
        name = f"{_sanitise(base.split('#')[0])}_{self.name_count}"
        self.locals[name] = self.name_count
        return name

    def temp(self, text: str) -> str:
        """Assigns an expression to a new local, and returns its name."""
        name = self.name("t")
        self.out.append(f"{name} = {text}")
        return name

    def checked_temp(self, call: str) -> str:
        """Like `temp`, for a call that can raise EvaluationError."""
        self.checks += 1
        return self.temp(call)

    def atom(self, text: str) -> str:
        """The text itself if it is a name or a number; otherwise a new local with its value."""
        return text if NAME.fullmatch(text) or text.lstrip("-").isdigit() else self.temp(text)

    def var(self, name: str, primed: bool = False) -> str:
        """The Python name for the value of a state variable."""
        if not primed:
            self.reads.add(name)
        key = f"{name}'" if primed else name
        if key not in self.vars:
            self.vars[key] = f"{'w' if primed else 'v'}{len(self.vars)}_{_sanitise(name)}"
            self.locals[self.vars[key]] = 0
        return self.vars[key]

    def query_log(self, call: str) -> str:
        """A name for the result of a call of LOG, which is made once, at the start."""
        return self.log_queries.setdefault(call, f"log{len(self.log_queries)}")

    def capture[T](self, write: Callable[[], T]) -> tuple[list[str], T]:
        """Returns the lines that `write` writes, instead of adding them, and its result."""
        outer = self.out
        lines: list[str] = []
        self.out = lines
        result = write()
        self.out = outer
        return lines, result

    def try_total[T](self, write: Callable[[], T]) -> T | None:
        """Returns the result of `write`; or drops its lines and returns None if they can raise."""
        checks = self.checks
        lines, result = self.capture(write)
        if self.checks > checks:
            return None
        self.out += lines
        return result

    def add_block(self, head: str, lines: list[str]) -> None:
        """Adds a compound statement."""
        self.out.append(head)
        self.out += indent(lines or ["pass"])

    def add_branches(self, condition: str, then: list[str], orelse: list[str]) -> None:
        """Adds a conditional statement.

        An unfolded recursion can nest these too deeply. Then each branch gets a flag, which is true
        only if all conditions around it are. So its block can follow theirs, at the same level:

            if outer:
                inner = x > 0
            if inner:
                ...
        """
        if not any(line.startswith(INDENT * MAX_NESTING) for line in (*then, *orelse)):
            self.add_block(f"if {condition}:", then)
            self.add_block("else:", orelse)
            return
        yes, no = self.name("yes"), self.name("no")
        clear = f"{yes} = {no} = False"
        self._flag_lines |= {clear, f"if {yes}:", f"if {no}:"}
        self.out += [clear, f"{yes} = {condition}", f"{no} = not {yes}"]
        self._add_flagged(yes, then)
        self._add_flagged(no, orelse)

    def _add_flagged(self, flag: str, lines: list[str]) -> None:
        """Adds lines that run only if a flag is true. Those with a flag of their own stay as is."""
        is_inside = False
        for line in lines:
            if line in self._flag_lines:
                is_inside = False
            elif not is_inside and not line.startswith(INDENT):
                self.out.append(f"if {flag}:")
                is_inside = True
            self.out.append(INDENT + line if is_inside else line)

    def add_check(self, condition: str, raise_call: str) -> None:
        """Adds a call that raises EvaluationError, to run unless the condition holds."""
        if condition != "True":
            self.checks += 1
            self.out.append(f"if not ({condition}): {raise_call}")

    def load_state(self) -> list[str]:
        """The lines that load the variables from the states `S` and `AFTER`."""
        lines = []
        for key, local in self.vars.items():
            state = "AFTER" if key.endswith("'") else "S"
            name = key.removesuffix("'")
            lines.append(f"{local} = {state}[{name!r}]")
        return lines

    def finish(self, head: str, prologue: list[str], result: str) -> None:
        """Adds the function to the module. `head` is its `def` line."""
        self.module.add([head, *indent([*prologue, *self.out, f"return {result}"])])
