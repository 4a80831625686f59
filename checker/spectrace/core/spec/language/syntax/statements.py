"""The syntax nodes of statements, which make up the blocks of a spec's actions and handlers."""

from __future__ import annotations

from dataclasses import field

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Span
from spectrace.core.spec.language.syntax.base import Ident, Node, Pattern, words
from spectrace.core.spec.language.syntax.expressions import Call, Expr, Method, TypeExpr

# the keywords that begin a statement
STATEMENTS = words("require discard let choose if elif else for pass send")


@dataclass(slots=True)
class Stmt(Node):
    """Base of statements; the span is that of the line that begins it."""


@dataclass(slots=True)
class Require(Stmt):
    cond: Expr


@dataclass(slots=True)
class Discard(Stmt):
    """`discard cond` in a handler: if cond is true, the message is of no use to it, for good."""

    cond: Expr


@dataclass(slots=True)
class Assign(Stmt):
    target: Expr
    op: str  # ":=", or an operator and "=", as in "+="
    value: Expr
    has_rest: bool = False  # the last target has a `*`


@dataclass(slots=True)
class Let(Stmt):
    name: Pattern
    value: Expr
    type: TypeExpr | None = None
    has_rest: bool = False  # the last name has a `*`


@dataclass(slots=True)
class Assert(Stmt):
    cond: Expr
    text: str | None


@dataclass(slots=True)
class Choice(Node):
    name: Ident
    domain: Expr


@dataclass(slots=True)
class Choose(Stmt):
    """`choose a in S, b in T where cond`: a nondeterministic choice."""

    choices: list[Choice]
    where: Expr | None


@dataclass(slots=True)
class If(Stmt):
    """`if` with blocks. `arms` has the condition and the block of `if` and of each `elif`."""

    arms: list[tuple[Expr, list[Stmt]]]
    orelse: list[Stmt] | None
    else_at: Span | None = field(compare=False, repr=False, default=None)


@dataclass(slots=True)
class For(Stmt):
    name: Pattern
    domain: Expr
    body: list[Stmt]


@dataclass(slots=True)
class While(Stmt):
    cond: Expr
    body: list[Stmt]


@dataclass(slots=True)
class Computed(Expr):
    """The result of a definition whose block changes nothing (actions/results.py)."""

    body: list[Stmt]


@dataclass(slots=True)
class Pass(Stmt):
    pass


@dataclass(slots=True)
class Docstring(Pass):
    text: str  # with its quotes


@dataclass(slots=True)
class Jump(Stmt):
    word: str  # "return", "break" or "continue"
    value: Expr | None = None  # of a `return`


@dataclass(slots=True)
class Finally(Pass):
    """Precedes generated statements at the end of a step, which also run after a `return`."""


@dataclass(slots=True)
class ForReceivers(For):
    """A generated loop over the `to` of a `send`, which may be a set or one process."""


@dataclass(slots=True)
class Run(Stmt):
    """`f(a, b)` on a line of its own: runs a definition with a block, or a method."""

    call: Call | Method


@dataclass(slots=True)
class Delete(Stmt):
    """`del q[i]`"""

    targets: list[Expr]


@dataclass(slots=True)
class Close(Stmt):
    """`close`, `close peer` or `close peer on number`."""

    peer: Expr | None
    number: Expr | None


@dataclass(slots=True)
class Send(Stmt):
    message: Ident
    args: list[Expr] | None
    to: Expr | None
    number: Expr | None = None
