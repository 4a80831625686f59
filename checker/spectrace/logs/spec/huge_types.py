"""Lets the reference interpreter decide a quantifier over a type that is too large to list.

In a cluster, `forall b: Ballot. sent Accept(b) implies b <= highest` ranges over 2**40 ballots, but
it treats nearly all of them alike. So the body is first evaluated for a *generic* value, which
differs from whatever it is compared with, and notes those *exceptions*: here the ballots of all
messages. Any other ballot would take the same path through the body. Then the exceptions are tried.

This is exact, and shares nothing with the engines, which narrow a loop by its syntax. A body that
computes with the generic value, as in `b + 1`, cannot be decided.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, fields, replace
from functools import partial, total_ordering
from itertools import compress, count
from typing import Any

from spectrace.core.interface.machine import ModelError, Property
from spectrace.core.interface.runtime import WorkLimitExceeded, active_meter
from spectrace.core.interface.spec import (
    FALSE,
    TRUE,
    EvaluationScope,
    SpecMachine,
    State,
    Transition,
    Value,
    expressions_of,
    ir,
    messages_in_network,
    reads,
    rewrite,
    statements,
    types,
)

Row = tuple[Value, ...]
COLLECTIONS = (types.Set, types.Seq, types.MapOf, types.BagOf)  # no generic value stands for these


def adapt_property(machine: SpecMachine, prop: Property) -> Property:
    """The same property, with generic values where it needs them."""
    adapted = _adapt(prop.origin.expr)
    if adapted is prop.origin.expr:
        return prop
    questions: dict[str, ir.Sent] = {}
    expr = rewrite(adapted, partial(_replace_sent, questions))
    variables = reads(expr)
    last_true: object = None  # such a property is costly, and few steps change what it reads

    def holds(before: State | None, after: State, _level: int) -> bool:
        nonlocal last_true
        state = (before or after) if prop.kind == "step" else after
        env = {
            name: _select_messages(machine, after if e.primed else state, e)
            for name, e in questions.items()
        }
        inputs = env, [(state[name], after[name]) for name in variables]
        with giving_up():
            if inputs != last_true and not machine.evaluate(expr, state, after, env):
                return False
        last_true = inputs
        return True

    return prop._replace(holds=holds)


def adapt_action(action: Transition) -> Transition:
    """Likewise for an action. It is the same object if it needs none."""
    expressions = (e for s in statements(action.body) for e in expressions_of(s))
    if all(_adapt(e) is e for e in expressions):
        return action
    return replace(action, body=_adapt_statements(action.body))


@contextmanager
def giving_up() -> Iterator[None]:
    """Raises WorkLimitExceeded if an operator refuses a generic value."""
    try:
        yield
    except TypeError, AttributeError, ModelError:
        raise WorkLimitExceeded from None


def _adapt_statements(node: Any) -> Any:
    if isinstance(node, ir.Stmt):
        parts = {x.name: _adapt_statements(getattr(node, x.name)) for x in fields(node)}
        return replace(node, **parts)
    if type(node) is tuple:
        return tuple(map(_adapt_statements, node))
    return _adapt(node) if isinstance(node, ir.Expr) else node


def _adapt(e: ir.Expr) -> ir.Expr:
    adapted = rewrite(e, _replace_domain)
    return e if adapted is e else rewrite(adapted, _replace_lookup)


def _is_huge(t: types.Type) -> bool:
    has_collection = any(isinstance(part, COLLECTIONS) for part in types.walk_type(t))
    return not has_collection and types.card(t) > types.MAX_DENSE_KEYS


def _replace_domain(e: ir.Expr) -> ir.Expr:
    match e:
        case ir.Quant(domain=ir.Apply(op="all", attr=t)) if _is_huge(t):
            return replace(e, domain=ir.Const(e.domain.type, _Domain(t)))
        case (
            ir.SetOf(domain=ir.Apply(op="all", attr=t)) | ir.Fold(domain=ir.Apply(op="all", attr=t))
        ) if _is_huge(t):
            # This set cannot be built if `where` is true for the generic value.
            domain = ir.Const(e.domain.type, _Domain(t))
            selected = ir.SetOf(domain.type, e.name, domain, e.where, ir.Local(t, e.name))
            return replace(e, domain=selected, where=TRUE)
    return e


def _replace_lookup(e: ir.Expr) -> ir.Expr:
    """Turns a look-up into comparisons, since a generic value has no hash."""
    match e:
        case ir.Apply(op="member", args=(item, ir.Apply(op="all", attr=t))) if _is_huge(t):
            return ir.Apply(e.type, "fits", (item,), t)
        case ir.Apply(op="member", args=(item, collection)):
            return _look_up(e, item, collection, FALSE)
        case ir.Apply(op="index", args=(ir.Expr(type=types.MapOf() as t) as table, key)):
            if types.is_sparse(t):
                default = replace(e, args=(table, ir.Const(t.key, object())))
                return _look_up(e, key, table, default)
    return e


def _replace_sent(questions: dict[str, ir.Sent], e: ir.Expr) -> ir.Expr:
    """Turns `sent` into a look-up in `_Messages`, as it would scan the network for each value."""
    if not isinstance(e, ir.Sent):
        return e
    name = f"#{e.message, e.primed, _list_asked(e)}"
    questions[name] = e
    given = tuple(filter(None, (*e.args, e.to, e.sender)))
    row = ir.Apply(types.Tuple(tuple(x.type for x in given)), "tuple", given)
    return ir.Apply(e.type, "member", (row, ir.Local(types.Set(row.type), name)))


def _look_up(e: ir.Expr, item: ir.Expr, collection: ir.Expr, absent: ir.Expr) -> ir.Expr:
    """Like `e`, but a generic item is compared with each element, and gives `absent`."""
    is_equal = ir.Apply(types.BOOL, "eq", (ir.Local(item.type, "#element"), item))
    search = ir.Quant(types.BOOL, "exists", "#element", collection, is_equal)
    generics = ir.Const(types.Set(item.type), _AllGenerics())
    is_generic = ir.Apply(types.BOOL, "member", (item, generics))
    return ir.If(e.type, is_generic, ir.If(e.type, search, e, absent), e)


def _spend(units: int) -> None:
    if meter := active_meter():
        meter.spend(units)


def _list_asked(e: ir.Sent) -> list[int]:
    """The positions of the fields that are given. The receiver and the sender come last."""
    asked = [n for n, pattern in enumerate((*e.args, e.to)) if pattern]
    return [*asked, -1] if e.sender else asked


def _select_messages(machine: SpecMachine, state: State, e: ir.Sent) -> _Messages:
    asked = _list_asked(e)
    messages = messages_in_network(EvaluationScope(machine.instance, state), e.message)
    _spend(len(messages))
    return _Messages({tuple([m.values[n] for n in asked]) for m in messages})


@dataclass
class _Messages:
    """The fields that one `sent` asks about, of all messages in the network."""

    rows: set[Row]
    # For each choice of the fields that are not generic, the rows by those fields.
    indexes: dict[Row, dict[Row, list[Row]]] = field(default_factory=dict, compare=False)

    def __contains__(self, wanted: Row) -> bool:
        try:
            return wanted in self.rows
        except TypeError:
            is_known = tuple(x not in _AllGenerics() for x in wanted)
        if is_known not in self.indexes:
            index = self.indexes[is_known] = {}
            for row in self.rows:
                index.setdefault(tuple(compress(row, is_known)), []).append(row)
        return wanted in self.indexes[is_known].get(tuple(compress(wanted, is_known)), ())


class _AllGenerics:
    """The generic values, and the tuples and records that contain one."""

    def __contains__(self, value: Value) -> bool:
        is_product = isinstance(value, tuple)
        return any(x in self for x in value) if is_product else isinstance(value, _Generic)


@dataclass(eq=False)
class _Domain:
    """Yields a generic value and, once the body has been evaluated for it, its exceptions."""

    type: types.Type

    def __iter__(self) -> Iterator[Value]:
        generic = _Generic(self.type)
        yield generic
        exceptions = [x for x in generic.exceptions if types.is_member(x, self.type)]
        exceptions += generic.outer.values()
        if len(exceptions) >= types.card(self.type):  # the generic value stood for none
            raise WorkLimitExceeded
        yield from exceptions


@total_ordering
@dataclass(eq=False)
class _Generic:
    """Any value of a type but its exceptions. As a number, it is large."""

    type: types.Type
    exceptions: set[Value] = field(default_factory=lambda: {None})  # `is None` cannot be noticed
    outer: dict[int, _Generic] = field(default_factory=dict)  # further ones, by their `serial`
    serial: int = field(default_factory=count().__next__)  # higher for an inner quantifier
    __hash__ = None  # type: ignore[assignment]

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, _Generic):
            self.exceptions.add(other)
        elif other.type != self.type:
            raise TypeError
        elif other.serial < self.serial:
            self.outer[other.serial] = other
        elif other is not self:
            other.outer[self.serial] = self
        return other is self

    def __le__(self, other: int) -> bool:
        t = self.type
        if not (isinstance(t, types.Int) and isinstance(other, int)):
            raise TypeError
        assert isinstance(t.lo, int) and isinstance(t.hi, int)
        if t.lo <= other < t.hi:
            _spend(other - t.lo)
            self.exceptions.update(range(t.lo, other + 1))
        return other >= t.hi
