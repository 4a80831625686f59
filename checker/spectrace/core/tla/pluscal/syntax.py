"""The syntax tree of a PlusCal algorithm, which parse.py builds and later passes change in place.

Expressions are not parsed. Each is a `Text`: its lines as they were written (layout.py). A
statement keeps the statements inside it in `blocks`, so that a pass can walk all kinds alike.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Literal, NamedTuple

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.tla.pluscal.layout import Text
from spectrace.core.tla.pluscal.tokens import Token

DONE = "Done"
ERROR = "Error"  # where a procedure goes if it ends without `return`
DEFAULT_VALUE = "defaultInitValue"


@dataclass
class Label:
    name: str
    token: Token
    """Where it is written, or the statement that it was added to."""
    fairness: str = ""
    """`+`, `-` or nothing."""
    is_added: bool = False
    action: str = ""
    """Its name in the translation."""


@dataclass
class Statement:
    token: Token
    label: Label | None = field(default=None, kw_only=True)
    blocks: list[Block] = field(default_factory=list, kw_only=True)
    macro_call: Token | None = field(default=None, kw_only=True)
    """The outermost call of a macro that it comes from."""

    @property
    def place(self) -> Token:
        """Where it is in its process or procedure."""
        return self.macro_call or self.token


Block = list[Statement]


class Assignment(NamedTuple):
    variable: str
    selector: Text
    """Such as `[i].f`; empty for the whole variable."""
    value: Text


@dataclass
class Assign(Statement):
    assignments: list[Assignment]


@dataclass
class Evaluation(Statement):
    """A statement with one expression."""

    expression: Text


class If(Evaluation):
    """An `if`, whose two blocks are the `then` and the `else` branch."""


class While(Evaluation):
    """A `while`, whose one block is its body."""


@dataclass
class With(Evaluation):
    r"""`with (name = expression)`, or with `\in` if `is_set`. Its one block is the body."""

    name: str
    is_set: bool


class Await(Evaluation):
    pass


class Print(Evaluation):
    pass


class Assert(Evaluation):
    pass


class Either(Statement):
    """An `either`, with a block for each alternative."""


class Skip(Statement):
    pass


class Return(Statement):
    pass


@dataclass
class Goto(Statement):
    target: str


@dataclass
class Application(Statement):
    name: str
    arguments: list[Text]


class MacroCall(Application):
    pass


@dataclass
class Call(Application):
    then: Goto | Return | None = None
    """A `goto` or `return` that directly follows the call, and belongs to the same step."""


@dataclass
class Variable:
    token: Token
    name: str
    value: Text
    is_set: bool = False
    """Is it declared with `\\in`?"""


class Macro(NamedTuple):
    token: Token
    parameters: list[str]
    body: Block


@dataclass
class Routine:
    """A process, a procedure, or the nameless body of an algorithm without processes."""

    kind: Literal["process", "procedure", "algorithm"]
    token: Token
    name: str
    body: Block = field(default_factory=list)
    variables: list[Variable] = field(default_factory=list)
    parameters: list[Variable] = field(default_factory=list)
    identity: Text = ()
    """The e of `process (P = e)` or of `process (P \\in e)`."""
    is_set: bool = False
    """Is it a set of processes?"""
    fairness: str = ""
    """`WF`, `SF` or nothing."""
    calls: list[str] = field(default_factory=list)
    """The procedures that it calls in its own text. Those in macros get no fairness from it."""
    operator: str = ""
    """Its name in the translation."""

    @property
    def labels(self) -> list[Label]:
        return [statement.label for statement in walk(self.body) if statement.label]


@dataclass
class Algorithm:
    token: Token
    is_fair: bool = False
    variables: list[Variable] = field(default_factory=list)
    definitions: Text = ()
    macros: list[Macro] = field(default_factory=list)
    procedures: list[Routine] = field(default_factory=list)
    processes: list[Routine] = field(default_factory=list)
    """In an algorithm without processes, this has its body as the only routine."""
    goto_targets: set[str] = field(default_factory=set)
    has_default_value: bool = False
    """Is a variable declared without a value, so that it starts as `defaultInitValue`?"""

    @property
    def is_multiprocess(self) -> bool:
        return self.processes[0].kind == "process"

    @property
    def routines(self) -> list[Routine]:
        return self.procedures + self.processes


def walk(block: Block) -> Iterator[Statement]:
    """All statements, in the order of the text."""
    for statement in block:
        yield statement
        for inner in statement.blocks:
            yield from walk(inner)


def copy_block(block: Block) -> Block:
    return [replace(s, blocks=[copy_block(inner) for inner in s.blocks]) for s in block]


def rewrite_expressions(statement: Statement, rewrite: Callable[[Text], Text]) -> None:
    """Replaces the expressions of a statement, but not those in its blocks."""
    match statement:
        case Evaluation():
            statement.expression = rewrite(statement.expression)
        case Application():
            statement.arguments = [rewrite(argument) for argument in statement.arguments]
        case Assign():
            statement.assignments = [
                Assignment(variable, rewrite(selector), rewrite(value))
                for variable, selector, value in statement.assignments
            ]
