"""The state and the helpers that all typing rules share.

A typing rule is a function in this package that takes a `TypeChecker` and a syntax node (`s.Expr`),
checks it, and returns the typed expression (`ir.Expr`, the IR). Rules do not raise. They report an
error and return a placeholder, a constant of the type Unknown. That type is compatible with all
others, so checking goes on, and one mistake gives one message.

Ranges and capacities are not checked here. Where a value meets a declared type, as in an assignment
to a variable of the type `0..3`, `fit` wraps it in `ir.Fit`, which checks it when it is evaluated.

Arguments named `what` are phrases for error messages, such as "the condition".
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager
from functools import reduce
from typing import Any

from spectrace.core.base.source import LINES_PER_MODULE, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.hints import with_fix, write_instead
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.rules.coercion import as_members, retype, retype_empty
from spectrace.core.spec.language.rules.dictionaries import as_keys, list_keys
from spectrace.core.spec.language.rules.options import (
    as_written,
    find_present,
    unwrap,
    unwrap_parts,
)
from spectrace.core.spec.language.rules.truth import build_truth
from spectrace.core.spec.language.rules.unordered import get_element, get_entries, is_unordered
from spectrace.core.spec.language.scope import LET_NAME, LocalName, Scope
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.uses import NOWHERE, Bound
from spectrace.core.spec.language.wording import KIND, describe, fits, has_int, value_of_type
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.subtyping import TypeMismatch, comparison_type, join
from spectrace.core.spec.typed.traversal import rename_locals
from spectrace.core.spec.typed.types import (
    BOOL,
    INT,
    BagOf,
    Bool,
    Int,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Tuple,
    Type,
    Unknown,
    children,
    dict_of,
    is_dict,
)

EMPTY: dict[type, str] = {Seq: "[]", Set: "{}"}
ABSENT_KEYS = "a map has every key, also those whose value is none; `keys` lists them all"
BAG_OPERATORS = ("count", "bag_add", "bag_remove")  # their second argument is an element


class TypeChecker(ABC):
    """Checks the expressions of one scope.

    `names` has the spec's declarations, `types` reads type expressions, and `scope` has the bound
    names and says what state may be read. Rules check their subexpressions through `expr`, which
    `Infer` implements.
    """

    def __init__(self, names: Names, types: TypeReader, scope: Scope) -> None:
        self.names = names
        self.types = types
        self.scope = scope
        self.report = names.report
        # For each `r with f = v` so far, the `id` of the node `v` → the whole expression. It serves
        # a hint for `r with f = v if c else r`, in which the `if` belongs to `v`.
        self.updates: dict[int, s.With] = {}

    @abstractmethod
    def expr(self, e: s.Expr) -> ir.Expr:
        """Type-checks an expression and returns its IR."""

    @abstractmethod
    def orderless(self, e: s.Expr) -> ir.Expr:
        """Like `expr`, for a place that also takes an unordered list (unordered.py)."""

    @abstractmethod
    def boolean(self, e: s.Expr, what: str) -> ir.Expr:
        """Types a condition."""

    def truth(self, value: ir.Expr, e: s.Expr, what: str) -> ir.Expr:
        """The truth of `value`, the IR of `e`. Reports an error if it cannot be meant as a test."""
        if not isinstance(value.type, Bool | Unknown):
            self.scope.conversions += 1
            test = build_truth(self.names, as_written(value))
            if test and not _is_no_test(value, e):
                return test
            text = f"{what} is {value_of_type(value.type)}"
            hint = "`all(…)` or `any(…)` tests its elements" if _has_tests(value, e) else None
            return self.reject("E305", text, e.span, "a value that can be true or false", hint)
        # A type can be unknown without an error, as that of `last([])`. `Fit` makes it a bool.
        if isinstance(value.type, Unknown) and not is_placeholder(value):
            return ir.Fit(BOOL, value, span=value.span)
        return value

    def present(self, value: ir.Expr) -> ir.Expr:
        """The value of an option, with an evaluation error for none. Any other is unchanged."""
        unwrapped = unwrap(value)
        self.scope.conversions += unwrapped is not value
        return unwrapped

    def present_parts(self, value: ir.Expr, t: Type) -> ir.Expr:
        """Applies `present` wherever type t needs a value, also inside literals."""
        unwrapped = unwrap_parts(value, t)
        self.scope.conversions += unwrapped is not value
        return unwrapped

    def iterable(self, e: s.Expr) -> ir.Expr:
        """Types what a loop or `in` ranges over. A tuple becomes a sequence."""
        value = self.present(self.orderless(e))
        if not isinstance(value.type, Tuple) or is_unordered(value.type):
            return value
        if isinstance(value, ir.Apply) and value.op == "tuple":
            items = list(value.args)
        else:
            items = [
                ir.Apply(t, "item", (rename_locals(value, {}, self.names.fresh),), i, span=e.span)
                for i, t in enumerate(value.type.elems)
            ]
        items = as_members(items)
        try:
            t = reduce(join, (x.type for x in items))
        except TypeMismatch:
            text = f"the components of `{self.text(e)}` differ in type"
            return self.reject("E303", text, e.span, "elements of one type")
        return ir.Apply(Seq(t), "seq", tuple(items), span=e.span)

    def expr_as(self, e: s.Expr, t: Type, what: str) -> ir.Expr:
        """Types an expression and converts it to the declared type t."""
        return self.fit(self.expr(e), t, what, e.span)

    def fit(self, value: ir.Expr, t: Type, what: str, span: Span) -> ir.Expr:
        """The value converted to type t. Reports an error if the types are incompatible."""
        # A literal such as `none`, `{}` or `[]` takes its type from t.
        value = retype(as_written(value) if isinstance(t, Option) else value, t)
        if not fits(value.type, t) and fits((inner := self.present_parts(value, t)).type, t):
            value = inner
        if not fits(value.type, t):
            return self.reject(
                "E301",
                f"{what} is of type `{describe(t)}`, but this is of type `{describe(value.type)}`",
                span,
                f"`{describe(t)}`",
                self._fit_hint(value.type, t, span),
            )
        # A type with an integer in it gets its check at run time even if both types are equal.
        if isinstance(t, Unknown) or is_placeholder(value) or (value.type == t and not has_int(t)):
            return value
        return ir.Fit(t, value, what, span=span)

    def _fit_hint(self, actual: Type, t: Type, span: Span) -> str | None:
        """Suggests how to turn the expression at `span`, of the type `actual`, into one of
        type t."""
        text = self.report.source.snippet(span)
        if text in ("[]", "{}") and isinstance(t, Set | Seq):
            return write_instead(EMPTY[type(t)])
        if isinstance(actual, Set | Option) and isinstance(actual.elem, Unknown):
            if isinstance(t, MapOf) and isinstance(actual, Set):
                return suggest_dictionary(t)
            return None
        if isinstance(t, MapOf) and is_dict(actual):
            return suggest_dictionary(t)
        if isinstance(t, Bool):
            return "`bool(x)` is the truth of x"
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

    def reject(
        self, code: str, message: str, span: Span, expected: str | None, hint: str | None = None
    ) -> ir.Expr:
        """Reports an error, and returns a placeholder for the expression that has it."""
        self.report.error(code, message, span, expected, hint)
        return self.placeholder(span)

    def report_unordered(self, t: Type, at: Span, hint: str | None = None) -> None:
        expected = "numbers, members of an enum, or tuples, records and options of these"
        self.report.error(
            "E304", f"values of type `{describe(t)}` have no order", at, expected, hint
        )

    def text(self, e: s.Expr) -> str:
        return self.report.source.snippet(e.span)

    # ── options after a test ──

    def assume(self, condition: ir.Expr, truth: bool = True) -> None:
        """Notes the options that are not `none` from here on, as a condition has this value."""
        self.scope.present |= find_present(self.names, condition).get(truth, frozenset())

    @contextmanager
    def nested_scope(self) -> Iterator[None]:
        """What is declared or assumed within a `with` block ends with it."""
        outer = dict(self.scope.locals), self.scope.present
        yield
        self.scope.locals, self.scope.present = outer

    # ── bound names ──

    def find_unused(self, name: str) -> str:
        """A name like this one that a hint can bind here."""
        while name in self.scope.locals or self.names.declares(name):
            name += "_"
        return name

    def declare(self, name: s.Ident, t: Type, what: str) -> ir.Local:
        """Declares a bound name until the caller restores `scope.locals`, and returns its IR.

        In the IR the name is unique, such as `x#7`. Shadowing a visible name is an error. Here
        `what` says which kind of name it is, such as "the parameter".
        """
        local = ir.Local(t, self.names.fresh(name.name), span=name.span)
        self.names.uses.binders[local.name] = name.span
        self.stands_for(name, local, what)
        return local

    def stands_for(self, name: s.Ident, value: ir.Expr, what: str) -> None:
        """Binds a name to an expression, which replaces each use of the name.

        For example, a name that unpacks a tuple in a comprehension stands for a component of the
        element. Where primes are allowed, the expression must read no variable, since a prime on an
        expression with that name would make it read the variable in the next state.
        """
        self._check_shadowing(name, what)
        self.names.uses.bound[name.span] = Bound(what, value.type)
        if name.name != "_":
            self.scope.locals[name.name] = LocalName(value, what, name.span)

    def _check_shadowing(self, name: s.Ident, what: str) -> None:
        # A lemma file, which adds to a spec from outside, may shadow the spec's names, with one
        # exception. Its statements are appended to a step, and a `steps` block then assigns the
        # next label, an enum member, to its program counter. A `let` must not capture that label.
        is_label = what == LET_NAME and name.name in self.names.members
        if self.report.source.lemma_file_of(name.span.line) and not is_label:
            return
        hidden = None
        # Lines of imported modules are offset by multiples of LINES_PER_MODULE. A symbol whose span
        # is NOWHERE is declared in another file, and may be shadowed.
        if outer := self.scope.locals.get(name.name):
            hidden = f"{outer.what} `{name.written}` of line {outer.span.line % LINES_PER_MODULE}"
        elif self.scope.process and name.name in self.scope.process.vars:
            hidden = f"a variable of {self.scope.process.name}"
        elif (symbol := self.names.symbols.get(name.name)) and symbol.span is not NOWHERE:
            hidden = f"the {KIND[symbol.kind]} `{name.written}`"
        if hidden:
            self.report.error("E202", f"`{name.written}` hides {hidden}", name.span, "another name")

    def as_key(self, d: ir.Expr, key: ir.Expr, at: Span) -> ir.Expr:
        """A value that is looked up in a dictionary. It may be outside the range of the keys."""
        (t,) = children(list_keys(d).type)
        key = retype_empty(as_written(key), t)
        try:
            comparison_type(t, key.type)
        except TypeMismatch:
            text = f"`{describe(key.type)}` cannot be a key of `{describe(d.type)}`"
            return self.reject("E303", text, at, f"a key of type `{describe(t)}`")
        return key

    # ── sets to range over ──

    def domain(self, e: s.Expr) -> ir.Expr:
        """Types an expression that must be a set."""
        return self.set_domain(self.present(self.expr(e)), e)

    def set_domain(self, value: ir.Expr, e: s.Expr) -> ir.Expr:
        """Returns `value`, the IR of `e`, if it is a set. Otherwise reports an error."""
        value = as_keys(value)
        if isinstance(value.type, Set | Unknown):
            return value
        if type(value) is ir.Sent:
            # A further pattern is that for the connection.
            fields = (*self.names.messages[value.message].fields, ("connection", INT))
            record = Record(value.message, fields[: len(value.args)])
            return value.convert(ir.SentMessages, Set(record))
        text = self.text(e)
        hints: dict[type, str] = {
            Seq: f"its elements are `elems({text})`, its indices `indices({text})`",
            Int: f"the numbers below it are `range({text})`",
            MapOf: ABSENT_KEYS,
        }
        return self.reject(
            "E306",
            f"`{self.text(e)}` is {value_of_type(value.type)}",
            e.span,
            "a set, or the name of a type",
            hints.get(type(value.type)),
        )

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
        """Applies a built-in operator of TABLE (typed/operators/), or reports a type error.

        parts: the syntax of `args`, to locate the error.
        attr: the operator's static argument, such as the name of a field.
        label: the operator as the message names it.
        """
        # A literal such as `{}` takes its type from the other operand (coercion.py).
        if len(args) == 2 and op not in ("tuple", "zip"):
            left, right = args
            right_type = left.type
            if op in BAG_OPERATORS and isinstance(left.type, BagOf):
                right_type = left.type.elem
            args = [retype_empty(left, right.type), retype_empty(right, right_type)]
        if any(map(is_placeholder, args)):
            return self.placeholder(e.span)
        arg_types = tuple(a.type for a in args)
        # After an error, an unknown type may stem from it. Without one it is that of an element of
        # `{}` or `[]`, which the type rule must examine.
        if self.report.errors and any(isinstance(t, Unknown) for t in arg_types):
            return self.placeholder(e.span)
        try:
            t = TABLE[op].type(arg_types, attr)
        except TypeMismatch as mismatch:
            if retried := self._unwrap_operand(args):
                return self.apply(op, retried, e, parts, attr, label)
            at = e
            actual = mismatch.actual
            hint: str | None = None
            # `position` is the index of the argument at fault, if the type rule blames a single
            # one.
            if mismatch.position is not None:
                position = min(mismatch.position, len(parts) - 1)
                at = parts[position]
                actual = value_of_type(arg_types[position])
                if has_optional_values(arg_types[position]):
                    hint = ABSENT_KEYS
                elif isinstance(at, s.Sent) and (at.to or at.sender):
                    hint = "in `sent`, an address with an operator needs brackets: `to (p + 1)`"
            if actual:
                message = f"{label or op} does not take {actual}"
            else:
                message = f"{label or op}: {mismatch.expected}"
            return self.reject("E302", message, at.span, mismatch.expected, hint)
        return ir.Apply(t, op, tuple(args), attr, span=e.span)

    def _unwrap_operand(self, args: list[ir.Expr]) -> list[ir.Expr] | None:
        """The operands with the value of the first option among them; None if there is none."""
        for i, x in enumerate(args):
            if (value := self.present(x)) is not x:
                return [*args[:i], value, *args[i + 1 :]]
        return None


def _has_tests(value: ir.Expr, e: s.Expr) -> bool:
    """Is it a comprehension of conditions, whose `all` or `any` is missing?"""
    is_collection = isinstance(value.type, Set | Seq) or is_unordered(value.type)
    if not (is_collection and isinstance(e, s.Comprehension | s.Selection)):
        return False
    item: ir.Expr = ir.Local(children(get_entries(value).type)[0], "_")
    return isinstance(
        (get_element(value.type, item) if is_unordered(value.type) else item).type, Bool
    )


def _is_no_test(value: ir.Expr, e: s.Expr) -> bool:
    """Is it a mistake to test this, as the 2 in `x == 1 or 2`, which would always pass?"""
    is_type = isinstance(value, ir.Apply) and value.op == "all"
    return is_type or isinstance(e, s.Number) or _has_tests(value, e)


def suggest_dictionary(t: MapOf) -> str:
    return f"a map has every key; one that may lack keys is a `{describe(dict_of(t.key, t.val))}`"


def has_optional_values(t: Type) -> bool:
    """Is it a map that may be taken for a dictionary, with none for an absent key?"""
    return isinstance(t, MapOf) and isinstance(t.val, Option)


def lists_optional_keys(names: Names, e: ir.Expr) -> bool:
    """Is it the set of the keys of such a map, perhaps under another name?"""
    match e:
        case ir.Apply(op="keys", args=(table,)):
            return has_optional_values(table.type)
        case ir.Local():
            return e.name in names.optional_keys
        case ir.Let(body=inner) | ir.Fit(value=inner):
            return lists_optional_keys(names, inner)
        case ir.Call() if (d := names.defs_by_key.get(e.name)) and d.body and d.state == "done":
            return lists_optional_keys(names, d.body)
    return False


def is_placeholder(e: ir.Expr) -> bool:
    return isinstance(e, ir.Const) and isinstance(e.type, Unknown)
