"""Scopes, and the helpers of all typing rules: fitting a value to a declared type, binding names,
applying operators.

`Typing` is the base of `Infer` and handles no syntax itself. The rules are added by
lookup.py, comprehensions.py, calls.py and infer.py, in this order.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from operator import is_
from typing import Any

from spectrace.base.fast_dataclass import replace
from spectrace.base.source import Span
from spectrace.core.typed import ir
from spectrace.core.typed.operators import TABLE
from spectrace.core.typed.subtyping import TypeMismatch
from spectrace.core.typed.types import (
    BOOL,
    BagOf,
    Bool,
    Enum,
    Int,
    MapOf,
    Option,
    Seq,
    Set,
    Sort,
    Tuple,
    Type,
    Unknown,
)
from spectrace.core.typed.values import Bag
from spectrace.language import syntax as s
from spectrace.language.hints import unwrap_hint, with_fix
from spectrace.language.names import Definition, Footprint, Names, Process
from spectrace.language.typenames import TypeReader
from spectrace.language.uses import Bound
from spectrace.language.wording import KIND, describe, fits, has_int, value_of_type

TRUE = ir.Const(BOOL, True)
FALSE = ir.Const(BOOL, False)


@dataclass
class LocalName:
    """A bound name."""

    expr: ir.Expr  # the expression that it stands for
    what: str  # its description in messages, such as "the parameter"
    span: Span
    used: bool = False


@dataclass
class Scope:
    """The context of an expression, which determines what it may read.

    where: "constant" (parameters and sizes only), "action" (anything but ghosts), "process" (local
    state), "property", "step" (with primes), "def" (anything; its reads are recorded and checked at
    each call).
    """

    where: str
    process: Process | None = None
    locals: dict[str, LocalName] = field(default_factory=dict)
    ghosts: bool = False  # ghosts may be read, as in an assignment to a ghost
    self_type: Type | None = None
    footprint: Footprint = field(default_factory=Footprint)
    what: str = ""  # names a constant expression in messages: "an initial value"


class Typing:
    """The state and helpers that the typing rules share."""

    def __init__(self, names: Names, types: TypeReader, scope: Scope) -> None:
        self.names = names
        self.types = types
        self.scope = scope
        self.report = names.report
        self.primed: s.Expr | None = None  # the name to which a prime applies
        self.updates: dict[int, s.With] = {}  # id of an update's value → its `with` expression

    def expr(self, e: s.Expr) -> ir.Expr:
        """The typed expression."""
        raise NotImplementedError

    def call_definition(self, d: Definition, args: list[s.Expr], e: s.Expr) -> ir.Expr:
        raise NotImplementedError

    def boolean(self, e: s.Expr, what: str) -> ir.Expr:
        """An expression that must be a bool."""
        return self.truth(self.expr(e), e, what)

    def truth(self, value: ir.Expr, e: s.Expr, what: str) -> ir.Expr:
        """`found`, the typed form of e, if it is a bool; otherwise reports an error."""
        if not isinstance(value.type, Bool | Unknown):
            hint = None
            if isinstance(value.type, Option):
                comparison = f"{self.text(e)} != none"
                hint = with_fix(f"compare it: `{comparison}`", comparison)
            self.report.error(
                "E305", f"{what} is {value_of_type(value.type)}", e.span, "a bool", hint
            )
            return self.placeholder(e.span)
        return value

    def expr_as(self, e: s.Expr, t: Type, what: str) -> ir.Expr:
        """Types an expression and converts it to the declared type t."""
        return self.fit(self.expr(e), t, what, e.span)

    def fit(self, value: ir.Expr, t: Type, what: str, span: Span) -> ir.Expr:
        """The value converted to type t. Reports an error if the types are incompatible."""
        value = retype(value, t)
        if not fits(value.type, t):
            self.report.error(
                "E301",
                f"{what} is of type `{describe(t)}`, but this is of type `{describe(value.type)}`",
                span,
                f"`{describe(t)}`",
                self._fit_hint(value.type, t, span),
            )
            return self.placeholder(span)
        if isinstance(t, Unknown) or is_placeholder(value) or (value.type == t and not has_int(t)):
            return value
        return ir.Fit(t, value, what, span=span)

    def _fit_hint(self, actual: Type, t: Type, span: Span) -> str | None:
        text = self.report.source.snippet(span)
        if isinstance(actual, Set | Option) and isinstance(actual.elem, Unknown):
            return (
                f"`{{k: … for k in {describe(t.key)}}}`"
                if isinstance(t, MapOf) and isinstance(actual, Set)
                else None
            )
        if isinstance(actual, Option) and fits(actual.elem, t):
            return unwrap_hint(text)
        if isinstance(actual, Set) and fits(actual.elem, t):
            return f"`{text}` is a set of them; `choose` one, or quantify over all"
        if isinstance(t, Set) and fits(actual, t.elem):
            return with_fix(f"a set of it is `{{{text}}}`", f"{{{text}}}")
        if isinstance(t, Seq) and fits(actual, t.elem):
            return with_fix(f"a sequence of it is `[{text}]`", f"[{text}]")
        return None

    def placeholder(self, span: Span) -> ir.Expr:
        """A placeholder for an erroneous expression.

        If no error is reported at all, load.py reports the placeholder itself.
        """
        self.report.placeholders.append(span)
        return ir.Const(Unknown(), None, span=span)

    def text(self, e: s.Expr) -> str:
        return self.report.source.snippet(e.span)

    # ── bound names ──

    @contextmanager
    def bind(self, name: s.Ident, t: Type, what: str) -> Iterator[ir.Local]:
        """Binds a name for the duration of a `with` block."""
        outer = dict(self.scope.locals)
        yield self.declare(name, t, what)
        self.scope.locals = outer

    def declare(self, name: s.Ident, t: Type, what: str) -> ir.Local:
        """Declares a bound name. Shadowing a visible name is an error."""
        local = ir.Local(t, self.names.fresh(name.name), span=name.span)
        self.stands_for(name, local, what)
        return local

    def stands_for(self, name: s.Ident, value: ir.Expr, what: str) -> None:
        """Enters a name for an expression."""
        self._check_shadowing(name)
        self.names.uses.bound[name.span] = Bound(what, value.type)
        if name.name != "_":
            self.scope.locals[name.name] = LocalName(value, what, name.span)

    def _check_shadowing(self, name: s.Ident) -> None:
        hidden = None
        if name.name in self.scope.locals:
            hidden = (
                f"{self.scope.locals[name.name].what} `{name.name}` of line "
                f"{self.scope.locals[name.name].span.line}"
            )
        elif self.scope.process and name.name in self.scope.process.vars:
            hidden = f"a variable of {self.scope.process.name}"
        elif name.name in self.names.symbols:
            hidden = f"the {KIND[self.names.symbols[name.name].kind]} `{name.name}`"
        if hidden:
            self.report.error("E202", f"`{name.name}` hides {hidden}", name.span, "another name")

    # ── sets to range over ──

    def domain(self, e: s.Expr) -> ir.Expr:
        """An expression that must be a set."""
        return self.set_domain(self.expr(e), e)

    def set_domain(self, value: ir.Expr, e: s.Expr) -> ir.Expr:
        """`found`, the typed form of e, if it is a set; otherwise reports an error."""
        if isinstance(value.type, Set | Unknown):
            return value
        text = self.text(e)
        hints: dict[type, str] = {
            Seq: f"its elements are `elems({text})`, its indices `indices({text})`",
            Int: with_fix(f"the numbers below it are `range(0, {text})`", f"range(0, {text})"),
            MapOf: with_fix(f"its keys are `keys({text})`", f"keys({text})"),
        }
        self.report.error(
            "E306",
            f"`{self.text(e)}` is {value_of_type(value.type)}",
            e.span,
            "a set, or the name of a type",
            hints.get(type(value.type)),
        )
        return self.placeholder(e.span)

    # ── operators of the table ──

    def apply(
        self,
        op: str,
        args: list[ir.Expr],
        e: s.Expr,
        parts: list[s.Expr],
        attr: Any = None,
        label: str = "",
    ) -> ir.Expr:
        """Applies an operator of the table, or reports what it takes.

        `parts`: the syntax of `args`, to locate the error.
        """
        if len(args) == 2:
            a, b = args
            inner = (
                a.type.elem
                if op in ("count", "bag_add", "bag_remove") and isinstance(a.type, BagOf)
                else a.type
            )
            args = [retype_empty(a, b.type), retype_empty(b, inner)]
        if any(is_placeholder(a) for a in args) or (
            self.report.errors and any(isinstance(a.type, Unknown) for a in args)
        ):
            return self.placeholder(e.span)
        try:
            t = TABLE[op].type(tuple(a.type for a in args), attr)
        except TypeMismatch as mismatch:
            where = None if mismatch.position is None else min(mismatch.position, len(parts) - 1)
            at = parts[where] if where is not None else e
            hint = (
                self._option_hint(args[where].type, op, attr, args, where, at)
                if where is not None
                else None
            )
            wanted, _, actual = str(mismatch).partition(", not ")
            actual = f"{value_of_type(args[where].type)}" if where is not None else actual
            self.report.error(
                "E302",
                f"{label or op} does not take {actual}" if actual else f"{label or op}: {wanted}",
                at.span,
                wanted,
                hint,
            )
            return self.placeholder(e.span)
        return ir.Apply(t, op, tuple(args), attr, span=e.span)

    def _option_hint(
        self, t: Type, op: str, attr: Any, args: list[ir.Expr], where: int, at: s.Expr
    ) -> str | None:
        """A hint to write `the(x)`, if that would fix the type error."""
        if not isinstance(t, Option):
            return None
        tried = [a.type if i != where else t.elem for i, a in enumerate(args)]
        try:
            TABLE[op].type(tuple(tried), attr)
        except TypeMismatch:
            return None
        return unwrap_hint(self.text(at))


# helpers


def is_placeholder(e: ir.Expr) -> bool:
    return isinstance(e, ir.Const) and isinstance(e.type, Unknown)


def element(t: Type) -> Type:
    return t.elem if isinstance(t, Set) else Unknown()


def retype_empty(e: ir.Expr, t: Type) -> ir.Expr:
    """Adapts literals to the expected type t, recursively: `{}` becomes the empty bag, and enum
    members are converted (`as_member`).
    """
    t = t.elem if isinstance(t, Option) and not isinstance(e.type, Option) else t
    if isinstance(t, (Bool, Int, Sort)):  # most expressions; no literal is adapted to these
        return e
    match e, t:
        case ir.Const(type=Set(), value=frozenset()), BagOf() if not e.value:
            return replace(e, type=t, value=Bag())
        case ir.Expr(type=Enum()), Enum():
            return as_member(e, t) or e
        case ir.If(), _:
            then = retype_empty(e.then, t)
            orelse = retype_empty(e.orelse, t)
            if then is not e.then or orelse is not e.orelse:
                return replace(e, type=t, then=then, orelse=orelse)
        case ir.Mapping(type=MapOf(key, _)), MapOf(_, val):
            body = retype_empty(e.body, val)
            return e if body is e.body else replace(e, type=MapOf(key, body.type), body=body)
        case ir.SetOf(), Set(inner, _):
            body = retype_empty(e.body, inner)
            return e if body is e.body else replace(e, type=Set(body.type), body=body)
        case ir.Apply(op="tuple"), Tuple(inners) if len(inners) == len(e.args):
            args = tuple(map(retype_empty, e.args, inners))
            return (
                e
                if all(map(is_, args, e.args))
                else replace(e, type=Tuple(tuple(a.type for a in args)), args=args)
            )
        case ir.Apply(op="set" | "seq"), Set(inner, _) | Seq(inner, _):
            args = tuple(retype_empty(a, inner) for a in e.args)
            return e if all(map(is_, args, e.args)) else replace(e, type=t, args=args)
    return e


def as_member(e: ir.Expr, t: Enum) -> ir.Expr | None:
    """An enum member as the member of t with the same name, or None.

    The enums generated for `steps` can share member names.
    """
    if e.type == t:
        return e
    match e:
        case ir.Const():
            return replace(e, type=t) if e.value in t.members else None
        case ir.If():
            then = as_member(e.then, t)
            orelse = as_member(e.orelse, t)
            return replace(e, type=t, then=then, orelse=orelse) if then and orelse else None
    return None


def as_members(args: list[ir.Expr]) -> list[ir.Expr]:
    """The enum members converted to one of their enums, if one contains them all."""
    for t in {a.type: None for a in args if isinstance(a.type, Enum)}:
        members = [as_member(a, t) for a in args]
        if all(members):
            return members  # type: ignore[return-value]
    return args


def retype(e: ir.Expr, t: Type) -> ir.Expr:
    """Like `retype_empty`, and also gives an untyped literal (none, {}, []) the type t."""
    e = retype_empty(e, t)
    if (
        isinstance(e, ir.Const)
        and not isinstance(e.type, Unknown)
        and unknown_inside(e.type)
        and fits(e.type, t)
    ):
        return replace(e, type=t)
    return e


def unknown_inside(t: Type) -> bool:
    return isinstance(t, Option | Set | Seq | BagOf) and isinstance(t.elem, Unknown)
