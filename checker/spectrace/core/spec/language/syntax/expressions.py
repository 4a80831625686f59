"""The syntax nodes of a spec's expressions and types as written, and the precedence of operators.

Names are not resolved yet: the type checker (rules/) turns these nodes into typed expressions.
"""

from __future__ import annotations

from dataclasses import field

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Span
from spectrace.core.spec.language.syntax.base import NOWHERE, Ident, Node, Pattern, Unpacking, words

# Loosest first. Comparisons chain, `implies` associates to the right, and all others to the left.
PRECEDENCE: dict[str, int] = {
    op: level
    for level, ops in enumerate(
        [
            ("implies",),
            ("or",),
            ("and",),
            ("not",),
            ("==", "!=", "<", "<=", ">", ">=", "in", "not in", "subset"),
            ("..",),
            ("+", "-", "|"),
            ("&",),
            ("*", "//", "%"),
            ("unary -",),
        ],
        start=1,
    )
    for op in ops
}
COMPARISONS = frozenset(op for op, level in PRECEDENCE.items() if level == PRECEDENCE["=="])

# The keywords of expressions and types.
WORDS = words(
    "and or not in implies if elif else for forall exists true false none self sent with subset "
    "set seq bag map bool int"
)
# These are names, and stand for literals unless the spec declares them.
PYTHON_LITERALS = {"None": "none", "True": "true", "False": "false"}
MODALS = words("always eventually")  # keywords only in a `liveness` declaration
CONNECTIVES = words("not and or implies")  # these also combine temporal formulas
IDENTITY = "`is` compares objects, and there are only values here"
IDENTITY_HINT = "`==` compares values, and `x in Req` tests which record x is"
CHANGING_METHODS = words(
    "add append clear difference_update discard extend insert intersection_update pop popitem "
    "remove reverse setdefault sort symmetric_difference_update update"
)
# `a.b(…)` is a `Method` if b is one of these, and otherwise a `Call` into an imported module.
METHODS = CHANGING_METHODS + words(
    "copy count difference get index intersection isdisjoint issubset issuperset items keys "
    "symmetric_difference union values"
)


@dataclass(slots=True)
class Expr(Node):
    """Base of expressions.

    `span` includes enclosing brackets; if there are any, `inside` is the span without them.
    """

    inside: Span | None = field(compare=False, repr=False, default=None, kw_only=True)

    @property
    def place(self) -> Span:
        """The span without enclosing brackets."""
        return self.inside or self.span


@dataclass(slots=True)
class Name(Expr):
    name: str


@dataclass(slots=True)
class Number(Expr):
    value: int


@dataclass(slots=True)
class Literal(Expr):
    """`true`, `false`, `none` or `self`"""

    word: str


def get_word(e: Expr) -> str | None:
    """The word of a literal, also if it is spelt as in Python."""
    if isinstance(e, Name):
        return PYTHON_LITERALS.get(e.name.rpartition(".")[2])  # a module's names have a prefix
    return e.word if isinstance(e, Literal) else None


@dataclass(slots=True)
class Unary(Expr):
    op: str  # "not" or "-"
    operand: Expr


@dataclass(slots=True)
class Binary(Expr):
    op: str
    left: Expr
    right: Expr
    at: Span = field(compare=False, repr=False, default=NOWHERE)  # the operator
    is_identity: bool = False  # written with `is`, before something other than a literal


@dataclass(slots=True)
class Ternary(Expr):
    """`then if cond else orelse`"""

    then: Expr
    cond: Expr
    orelse: Expr


@dataclass(slots=True)
class Binder(Node):
    """`x, y: T` or `x, y in S`; if it `unpacks` a tuple, `(x, y) in S`"""

    names: list[Ident]
    type: TypeExpr | None
    domain: Expr | None
    unpacks: bool = False

    @property
    def patterns(self) -> list[list[Ident]]:
        """The names for each element that it binds."""
        return [self.names] if self.unpacks else [[name] for name in self.names]


@dataclass(slots=True)
class Local(Expr):
    """`let name = value. body`"""

    name: Pattern
    value: Expr
    body: Expr


@dataclass(slots=True)
class Lambda(Expr):
    """`lambda a, b: body`"""

    params: list[Ident]
    body: Expr


@dataclass(slots=True)
class Quantified(Expr):
    kind: str  # "forall" or "exists"
    binders: list[Binder]
    body: Expr


@dataclass(slots=True)
class Modal(Expr):
    """`always body` or `eventually body`"""

    op: str
    body: Expr


@dataclass(slots=True)
class LeadsTo(Expr):
    left: Expr
    right: Expr


def is_temporal(e: Expr) -> bool:
    """Does `e` have a temporal operator that is inside nothing but connectives and quantifiers?"""
    pending = [e]
    while pending:
        match pending.pop():
            case Modal() | LeadsTo():
                return True
            case Unary(op="not", operand=body) | Quantified(body=body):
                pending.append(body)
            case Binary(op=op, left=left, right=right) if op in CONNECTIVES:
                pending += [left, right]
    return False


@dataclass(slots=True)
class Update(Node):
    """`f = v` or `[i] = v`"""

    key: Ident | Expr
    value: Expr


@dataclass(slots=True)
class With(Expr):
    """`base with f = v, [i] = w`: a copy of `base` with some parts replaced."""

    base: Expr
    updates: list[Update]


@dataclass(slots=True)
class Member(Expr):
    """`base.name`"""

    base: Expr
    name: Ident


def chain(e: Expr) -> list[str]:
    """The names in `a.b.c`; empty for any other expression."""
    names: list[str] = []
    while isinstance(e, Member):
        names.insert(0, e.name.name)
        e = e.base
    return [e.name, *names] if isinstance(e, Name) else []


@dataclass(slots=True)
class Index(Expr):
    base: Expr
    index: Expr


@dataclass(slots=True)
class Slice(Expr):
    base: Expr
    low: Expr | None
    high: Expr | None


@dataclass(slots=True)
class Prime(Expr):
    """`base'`: the value after a step."""

    base: Expr
    bracketed: bool = False  # brackets enclose an index of `base`, as in `(x[i])'`


@dataclass(slots=True)
class Generator(Node):
    """`for names in domain if where`. Several names unpack a tuple."""

    names: list[Ident]
    domain: Expr
    where: Expr | None
    nested: Unpacking | None = None  # the shape of the names, if it is like `i, (k, v)`


@dataclass(slots=True)
class Keyword(Expr):
    """`name = value` among arguments"""

    name: Ident
    value: Expr


@dataclass(slots=True)
class Call(Expr):
    """`f(args)`, or `f(e for x in S …)` if there are generators"""

    name: Ident
    args: list[Expr]
    generators: list[Generator] | None = None
    built_in: bool = False  # resolved in a module, so no declaration of the importer can shadow it


@dataclass(slots=True)
class Method(Expr):
    """`base.name(args)`, or `base.name(e for x in S …)` if there are generators"""

    base: Expr
    name: Ident
    args: list[Expr]
    generators: list[Generator] | None = None


@dataclass(slots=True)
class Argument(Expr):
    """A use of an imported module's parameter, with the value that it was given."""

    name: str
    type: TypeExpr  # without its range
    value: Expr

    @property
    def quoted(self) -> Span:
        """The span that reports quote for this use: that of the value below the `import`.

        A name that both specs share has no such line, so the use itself is quoted.
        """
        is_shared = isinstance(self.value, Name) and self.value.name == self.name
        return self.span if is_shared else self.value.span


@dataclass(slots=True)
class Default(Expr):
    """The default of a field or parameter, in the place of an argument that a call leaves out."""

    value: Expr


@dataclass(slots=True)
class TupleOf(Expr):
    items: list[Expr]


@dataclass(slots=True)
class SetOf(Expr):
    items: list[Expr]


@dataclass(slots=True)
class ListOf(Expr):
    items: list[Expr]


@dataclass(slots=True)
class Comprehension(Expr):
    """A set comprehension: `{body for x in S if P …}`."""

    body: Expr
    generators: list[Generator]


@dataclass(slots=True)
class Selection(Expr):
    """A sequence comprehension: `[body for x in s if P …]`."""

    body: Expr
    generators: list[Generator]


@dataclass(slots=True)
class Mapping(Expr):
    """A map comprehension: `{key: value for k in K …}`."""

    key: Expr
    value: Expr
    generators: list[Generator]


@dataclass(slots=True)
class Listing(Expr):
    """`{key: value, …}`: a dictionary, or in a scenario also a map as traces print it."""

    pairs: list[tuple[Expr, Expr]]


@dataclass(slots=True)
class Sent(Expr):
    """`sent M(a, _) to p from q`. `args` is None if there are no brackets."""

    message: Ident
    args: list[Expr] | None
    to: Expr | None
    sender: Expr | None


@dataclass(slots=True)
class Enabled(Expr):
    """`enabled A(x, _)`"""

    action: Name | Call


# ── types ──


@dataclass(slots=True)
class TypeExpr(Node):
    """Base of types as written."""


@dataclass(slots=True)
class Named(TypeExpr):
    name: str


@dataclass(slots=True)
class Either(TypeExpr):
    """`A or B`: one of several records"""

    variants: list[Named]


@dataclass(slots=True)
class Range(TypeExpr):
    low: Expr
    high: Expr


@dataclass(slots=True)
class OptionType(TypeExpr):
    elem: TypeExpr


@dataclass(slots=True)
class TupleType(TypeExpr):
    elems: list[TypeExpr]


@dataclass(slots=True)
class Collection(TypeExpr):
    """`set[T]`, `seq[T, n]` or `bag[T, n]`"""

    kind: str  # "set", "seq" or "bag"
    elem: TypeExpr
    cap: Expr | None


@dataclass(slots=True)
class MapType(TypeExpr):
    key: TypeExpr
    val: TypeExpr


@dataclass(slots=True)
class DictType(TypeExpr):
    key: TypeExpr
    val: TypeExpr
