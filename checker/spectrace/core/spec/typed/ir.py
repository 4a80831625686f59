"""The intermediate representation: about 25 kinds of immutable nodes. All expressions are typed.

It is the typed form of a spec's expressions and statements, from the type checker to the engines.
There are three levels, each without some kinds of nodes of the one before:

- Model: made by the front end. It has parameters, symbolic bounds, and calls of definitions.
- Instance: parameters are constants, types are finite, numbers have exact intervals, and calls are
  inlined.
- Program: expressions are total, since a Check precedes everything that can fail. There is no Send:
  networks are variables.

If is the only lazy node; `and`, `or` and `implies` are written with it. Each binder of the text has
a unique name ("v#3" for the user's v), which all inlined calls of a definition share. A quantifier
fails if its body fails for any element, so no order of evaluation can be observed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from enum import Enum, auto
from functools import cache
from operator import attrgetter
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.field_tables import read_fields
from spectrace.core.base.source import Span
from spectrace.core.spec.typed.tree import Tree
from spectrace.core.spec.typed.types import Type, Unknown
from spectrace.core.spec.typed.values import base_name as base_name

TIE = "two elements of a set have the same key; extend the key, or pick one with `choose`"
ENDLESS = "this definition calls itself without end"
NETWORK_CAPACITY = "the capacity of the network"  # the target of a `Fit` that limits the network
FLAG = "#jumped"  # ends the name of a local that a `SetFlag` sets
OF_SENT = "#sent"  # ends the names that are generated for a loop over `sent`, which no report shows


class ErrorKind(Enum):
    """Why an evaluation failed, as far as engines and reports must tell errors apart."""

    UNDEFINED = auto()
    """An operator is applied outside its domain, or a value does not fit its declared type."""
    NETWORK_FULL = auto()
    """The declared capacity of the network is exceeded."""
    OVERFLOW = auto()
    """A capacity that the checker has guessed is exceeded, which is not an error in the spec."""


@dataclass(frozen=True, kw_only=True)
class Node(Tree):
    """Base of nodes. `span`: the location in the source, if there is one; equality ignores it."""

    span: Span | None = field(default=None, compare=False, repr=False)

    def __reduce_ex__(self, protocol: object) -> tuple[Any, ...]:
        """Pickles the node as a call of its constructor.

        The default would create `__dict__`, which is slow and slows down every later access.
        """
        cls: type = type(self)
        return _rebuild, _rebuild_arguments(cls)(self)


@cache
def _rebuild_arguments(cls: Any) -> Callable[[Node], Any]:
    return attrgetter("__class__", *read_fields(cls))


def _rebuild(cls: Callable[..., Node], span: Span | None, *values: object) -> Node:
    return cls(*values, span=span)


# expressions


@dataclass(frozen=True)
class Expr(Node):
    """Base of expressions: `type` is the type of the value."""

    type: Type


@dataclass(frozen=True)
class Const(Expr):
    """A literal value of its type."""

    value: Any


@dataclass(frozen=True)
class Param(Expr):
    """A parameter of the protocol (level model only)."""

    name: str


@dataclass(frozen=True)
class Size(Expr):
    """The number of identities of a sort, `len(Acceptor)` (level model only)."""

    sort: str


@dataclass(frozen=True)
class Read(Expr):
    """The value of a state variable; if `primed`, in the state after the step."""

    var: str
    primed: bool = False


@dataclass(frozen=True)
class Local(Expr):
    """A name that is bound by a parameter, a quantifier, a `let` or a `choose`."""

    name: str


@dataclass(frozen=True)
class Apply(Expr):
    """An operator of the table (operators/) applied to strict arguments."""

    op: str
    args: tuple[Expr, ...]
    attr: Any = None
    """A field name, tuple position or type, if the operator needs one."""


@dataclass(frozen=True)
class If(Expr):
    """The only lazy node.

    a and b = If(a, b, false); a or b = If(a, true, b); a implies b = If(a, b, true).
    """

    cond: Expr
    then: Expr
    orelse: Expr


@dataclass(frozen=True)
class Quant(Expr):
    """A quantifier. `kind` is "forall" or "exists", and `domain` is an expression of type Set."""

    kind: str
    name: str
    domain: Expr
    body: Expr


@dataclass(frozen=True)
class Scan(Quant):
    """`all` or `any` over ascending numbers. It fails only if its body does before the result is
    known (level model only)."""


@dataclass(frozen=True)
class Fold(Expr):
    """Combines the values of `body` for all elements of `domain` that satisfy `where`.

    `kind` is one of:

    - "sum".
    - "min", "max": they fail if there is no element.
    - "union": of sets.
    - "concat": of sequences. The domain is a set of numbers, taken in ascending order.
    - "only": the value for the single element. Only the expansion of an operator makes it.
    - "sort": the body is a pair (key, item), and the result is the sequence of the items, by
      ascending keys. It fails if two keys are equal. `where` is true.
    """

    kind: str
    name: str
    domain: Expr
    where: Expr
    body: Expr


@dataclass(frozen=True)
class SetOf(Expr):
    """{body for name in domain if where}"""

    name: str
    domain: Expr
    where: Expr
    body: Expr


@dataclass(frozen=True)
class Mapping(Expr):
    """{name: body for name in KEY}, total over the key type of `type`."""

    name: str
    body: Expr


@dataclass(frozen=True)
class Let(Expr):
    """Binds `name` to `value` in `body`.

    It is strict: the value is computed (and may fail) even if the body does not need it.
    """

    name: str
    value: Expr
    body: Expr


@dataclass(frozen=True)
class Reduce(Expr):
    """Starts with `value`, and replaces it by `body` for each number of `domain`, ascending.

    `name` is bound to the pair of the result so far and the number.
    """

    name: str
    value: Expr
    domain: Expr
    body: Expr

    @property
    def exits(self) -> list[int]:
        """The components of the result that, once true, make each further iteration keep it."""

        def is_so_far(e: Expr) -> bool:
            if isinstance(e, Fit):
                return is_so_far(e.value)
            is_first = isinstance(e, Apply) and (e.op, e.attr) == ("item", 0)
            pair = e.args[0] if isinstance(e, Apply) and is_first else None
            return isinstance(pair, Local) and pair.name == self.name

        positions: list[int] = []
        body = self.body
        while True:
            match body:
                case Fit(value=inner):
                    body = inner
                case If(_, Apply(op="item", args=[whole], attr=i), kept, rest) if all(
                    map(is_so_far, (whole, kept))
                ):
                    positions.append(i)
                    body = rest
                case _:
                    return positions


@dataclass(frozen=True)
class Recursion(Expr):
    """Calls a recursive function, whose parameter is `name`, with the argument `value`.

    Nesting more than `depth` calls overflows that capacity. In a Program, the result is then false
    if it is a bool, and otherwise arbitrary. There, the body uses no other local, except in a Recur
    of an enclosing function. Levels instance and program only.
    """

    name: str
    value: Expr
    body: Expr
    depth: int


@dataclass(frozen=True)
class Recur(Expr):
    """Calls the enclosing Recursion that binds the name `function` again, with another argument."""

    function: Local
    value: Expr


@dataclass(frozen=True)
class Call(Expr):
    """A definition (or quorum) applied to strict arguments (level model only).

    `primed`: in the state after the step.
    """

    name: str
    args: tuple[Expr, ...] = ()
    primed: bool = False


@dataclass(frozen=True)
class Fit(Expr):
    """Converts `value` to `type`: T to T?, or a number to another range. Fails if it cannot."""

    value: Expr
    what: str = ""
    """The name of the target in the error message."""

    @property
    def error_kind(self) -> ErrorKind:
        return ErrorKind.NETWORK_FULL if self.what == NETWORK_CAPACITY else ErrorKind.UNDEFINED


@dataclass(frozen=True)
class Sent(Expr):
    """Is a matching message in the network: ever sent (set) or in flight (bag, fifo)?

    None matches any field, receiver or sender. If `primed`, in the state after the step. Levels
    model and instance only.
    """

    message: str
    args: tuple[Expr | None, ...]
    to: Expr | None = None
    sender: Expr | None = None
    primed: bool = False

    def convert(self, kind: type[Sent], t: Type) -> Sent:
        """Returns another question about the same messages."""
        return kind(t, self.message, self.args, self.to, self.sender, self.primed, span=self.span)


@dataclass(frozen=True)
class SentCount(Sent):
    """`len(sent M(…))`: how many messages match, with their copies (level model only)."""


@dataclass(frozen=True)
class SentMessages(Sent):
    """`x in sent M(…)`: the set of the records of the matching messages (level model only)."""


@dataclass(frozen=True)
class SentCopies(SentMessages):
    """`copies(sent M(…))`: the domain of a sum that has a term for each copy (level model only)."""


@dataclass(frozen=True)
class InFlight(Expr):
    """The number of messages in the network (level model only)."""

    primed: bool = False


@dataclass(frozen=True)
class CurrentConnection(Expr):
    """The number of the connection over which a process sends to a peer (level model only).

    `me` and `other` are their identities; None for a single process.
    """

    process: str
    peer: str
    me: Expr | None
    other: Expr | None
    primed: bool = False
    past: str = ""
    """What is read in its place: FINISHED for `ended_connections`, or TALKED for `have_talked`."""


@dataclass(frozen=True)
class Enabled(Expr):
    """Can this action be taken, or a message of this name be received (level model only)?"""

    action: str
    process: str | None
    args: tuple[Expr | None, ...]
    """The process, if it has identities, and the parameters or fields. None matches anything."""
    primed: bool = False


@dataclass(frozen=True)
class Byzantine(Expr):
    """The set of faulty processes of a type; for a single process a bool (level model only)."""

    process: str
    primed: bool = False
    fault: str = "byzantine"
    """Or "stopped"."""


# statements: run top to bottom, atomically


@dataclass(frozen=True)
class Stmt(Node):
    """Base of statements."""


@dataclass(frozen=True)
class Require(Stmt):
    """If `cond` is false the whole action is disabled (for these choices)."""

    cond: Expr


@dataclass(frozen=True)
class Check(Stmt):
    """If `cond` is false the action has an evaluation error with this text (level program only)."""

    cond: Expr
    fault: str
    kind: ErrorKind = ErrorKind.UNDEFINED


@dataclass(frozen=True)
class Assign(Stmt):
    """var[index].field… := value. `path`: Expr for an index, str for a field, outermost first."""

    var: str
    path: tuple[Expr | str, ...]
    value: Expr


@dataclass(frozen=True)
class LetStmt(Stmt):
    """Names a value for the rest of the block."""

    name: str
    value: Expr


@dataclass(frozen=True)
class Choose(Stmt):
    """Each element of `domain` with `where` gives a transition of its own.

    Without such an element the action is disabled.
    """

    name: str
    type: Type
    domain: Expr
    where: Expr


@dataclass(frozen=True)
class IfStmt(Stmt):
    cond: Expr
    then: tuple[Stmt, ...]
    orelse: tuple[Stmt, ...]


@dataclass(frozen=True)
class For(Stmt):
    """Base of loops, which run the body once for each element of `domain`.

    A pass may match this class only if it is right whether or not the order of the iterations
    matters.
    """

    name: str
    domain: Expr
    body: tuple[Stmt, ...]

    def list_rounds(self, elements: Iterable[Any]) -> Iterator[Stmt]:
        """The statements that it runs, given the elements of its domain."""
        for x in sorted(elements) if isinstance(self, Loop) else elements:
            yield LetStmt(self.name, Const(Unknown(), x))
            yield from self.body


@dataclass(frozen=True)
class ForAll(For):
    """A loop in any order. The front end has checked that the order does not matter."""


@dataclass(frozen=True)
class Loop(For):
    """Runs the body for the numbers of `domain` in ascending order, which may matter.

    Only this kind of loop may have a Require, or set a flag that is declared outside of it.
    """

    @property
    def exits(self) -> list[str]:
        """The flags that guard the whole body. Once one is set, an engine can leave the loop."""
        flags = []
        body = self.body
        while True:
            match body:
                case [IfStmt(Apply(op="not", args=[Local(name=flag)]), body, [])] if FLAG in flag:
                    flags.append(flag)
                case _:
                    return flags


@dataclass(frozen=True)
class SetFlag(Stmt):
    """Sets a bool local that says whether a jump was taken (language/actions/jumps.py).

    The first such statement declares it. Unlike a `let`, a later one outlasts its own block.
    """

    name: str
    value: bool


@dataclass(frozen=True)
class Send(Stmt):
    """Puts a message in the network."""

    message: str
    args: tuple[Expr, ...]
    to: Expr | None = None
    """The receiver; None broadcasts to all processes that handle the message."""
    sender: Expr | None = None
    """None outside of processes."""
    number: Expr | None = None
    """The connection after `on` (level model only)."""


@dataclass(frozen=True)
class Close(Stmt):
    """Closes a connection to a process of the kind `peer` (level model only)."""

    peer: str
    to: Expr | None
    """Its identity; None for a single process."""
    number: Expr | None
    """None for the current connection."""
