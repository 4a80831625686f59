"""Scenarios: steps as they are printed."""

from __future__ import annotations

from dataclasses import field

from spectrace.base.fast_dataclass import dataclass
from spectrace.language.syntax.base import Ident, Node
from spectrace.language.syntax.declarations import Decl
from spectrace.language.syntax.expressions import Expr, Keyword


@dataclass(slots=True)
class Who(Node):
    """A process as it is printed: `RM2`, `TM`, `Node 3`; `_` is any."""

    name: Ident
    number: int | None = None


@dataclass(slots=True)
class Event(Node):
    """A line of a scenario: a step as a trace prints it, `...` or `expect`.

    kind: "anything" (`...`), "expect" (`cond`), or what happens: "action", "handler", "crash",
    "stop", "byzantine", "loss" or "duplication". name: of the action or message. args: None
    without brackets. forged: a Byzantine process sends it.
    """

    kind: str
    who: Who | None = None
    name: Ident | None = None
    args: list[Expr] | None = None
    to: Who | None = None
    sender: Who | None = None
    forged: bool = False
    chosen: list[Keyword] = field(default_factory=list)
    cond: Expr | None = None


@dataclass(slots=True)
class ScenarioDecl(Decl):
    """instances: those in which the scenario is checked; by default the first of the file."""

    name: Ident
    possible: bool
    instances: list[Ident]
    events: list[Event]
