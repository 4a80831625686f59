"""The syntax nodes of scenarios, which assert that a sequence of steps is possible or impossible.

Each line is a step as counterexamples print it, such as `TM receives Prepared(RM1)`.
"""

from __future__ import annotations

from dataclasses import field

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.language.syntax.base import Ident, Node
from spectrace.core.spec.language.syntax.declarations import Decl
from spectrace.core.spec.language.syntax.expressions import Expr, Keyword


@dataclass(slots=True)
class Who(Node):
    """A process as it is printed: `RM2`, `TM`, `Node 3`; `_` matches any process."""

    name: Ident
    number: int | None = None


@dataclass(slots=True)
class Event(Node):
    """A line of a scenario: a step as a trace prints it, `...` or `expect`.

    `kind` is "anything" (for `...`), "expect", or the kind of step: "action", "handler", "crash",
    "stop", "byzantine", "loss", "duplication", "disconnect", "notice" (`on disconnect`), "refusal"
    or "listen".
    """

    kind: str
    who: Who | None = None  # the process that takes the step
    name: Ident | None = None  # of the action or message
    args: list[Expr] | None = None  # None if there are no brackets
    to: Who | None = None
    sender: Who | None = None
    forged: bool = False  # the sender is Byzantine
    chosen: list[Keyword] = field(default_factory=list)  # the values after `choosing`
    cond: Expr | None = None  # of `expect`
    connection: Expr | None = None  # its number. `who` and `to` are the ends of a broken one


@dataclass(slots=True)
class ScenarioDecl(Decl):
    name: Ident
    possible: bool
    instances: list[Ident]  # where it is checked; by default in the first of the file
    events: list[Event]
