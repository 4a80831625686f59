"""Scopes: the names that are bound around an expression, and the state that it may read."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import field

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Span
from spectrace.core.spec.language.names import Footprint, Process, Variable
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import VarDecl
from spectrace.core.spec.typed.types import Set, Type, Unknown

LET_NAME = "the name"  # the `what` of a name that `let` binds


@dataclass
class LocalName:
    """A bound name."""

    expr: ir.Expr  # the expression that it stands for
    what: str  # its description in messages, such as "the parameter"
    span: Span
    used: bool = False
    variable: Variable | None = None  # if it is assigned again


@dataclass
class Scope:
    """The context of an expression, which determines what it may read.

    `where` is one of:

    - "constant": parameters and sizes only
    - "action": anything but ghosts
    - "process": the state of that process
    - "property": anything
    - "step": anything, also primed
    - "def": anything; the reads are recorded and checked at each call
    """

    where: str
    process: Process | None = None
    locals: dict[str, LocalName] = field(default_factory=dict)
    ghosts: bool = False  # ghosts may be read, as in an assignment to a ghost
    self_type: Type | None = None
    footprint: Footprint = field(default_factory=Footprint)
    what: str = ""  # names a constant expression in messages: "an initial value"
    present: frozenset[ir.Expr] = frozenset()  # the options that are not `none` (rules/options.py)
    has_unwrapped: bool = False  # has one of them stood for its value, here or in a callee?
    conversions: int = (
        0  # how often an untested option has stood for its value, or a value for its truth
    )
    frames: Callable[[], dict[str, VarDecl]] = dict  # what a lemma may name (actions/frames.py)
    is_handler: bool = False  # is it the body of a handler, which has a `connection`?
    broken: str | None = None  # in `on disconnect(P)`, the process P
    origin: tuple[Process, ir.Expr | None] | None = None  # the sender of that handler's message

    @property
    def sees_network(self) -> bool:
        """May an expression here use `sent` and `in_flight`?"""
        if self.where == "def":
            return self.process is None
        return self.where not in ("process", "constant")


def element(t: Type) -> Type:
    """The element type of a set; Unknown for any other type."""
    return t.elem if isinstance(t, Set) else Unknown()
