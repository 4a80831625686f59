"""Evaluates an invariant after a step only for the keys that the step has touched.

    forall b: Ballot, v, w: Value. sent Accept(b, v) and sent Accept(b, w) implies v == w

This held before the step, and reads `Accept` only at `b`. So after a new `Accept(7, x)` it can be
false only for b = 7, and the cost of a step does not grow with the number of ballots. Likewise for
`delivered[p]` and `p in finished`. If a step changes something that is read in any other way, the
conjunct is evaluated as a whole.

spectrace/logs/compiled/ does this for sorts that can be listed, and a network in the state.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from spectrace.core.interface.runtime import replace
from spectrace.core.interface.spec import (
    TRUE,
    DomainTooLarge,
    Instance,
    Map,
    Property,
    Rec,
    State,
    Value,
    elem,
    ir,
    parts,
    split_conjuncts,
    types,
)
from spectrace.logs.compiled.clauses import MAX_CASES, common_prefix_length
from spectrace_impl.records.conditions import Condition, Evaluator, find_name

KEYS = "keys"  # a free name; those of a spec are numbered


class Change(NamedTuple):
    """The state before a step, and the messages that it has added to the network or removed."""

    before: State
    messages: Sequence[Rec]


class _Use(NamedTuple):
    """A read of a variable or of a kind of message, at the value of a `binder` if it has one.

    position: the field of the message, or the number of keys before it: 1 in `seen[n][binder]`.
    """

    source: str
    binder: str | None = None
    position: int = 0


class CountedProperty:
    """A property whose evaluations count their work. Raises DomainTooLarge."""

    def __init__(self, instance: Instance, prop: Property) -> None:
        self.property = prop
        self.whole = Condition(instance, prop.expr)
        self._conjuncts: list[IncrementalCondition] = []
        if prop.kind in ("invariant", "lemma"):
            with suppress(DomainTooLarge):  # a conjunct may narrow the loop of another
                conjuncts = split_conjuncts(prop.expr)
                self._conjuncts = [IncrementalCondition(instance, e) for e in conjuncts]

    def holds(self, evaluator: Evaluator, change: Change | None) -> bool:
        """change: since a state in which it held, if that is known."""
        if change and self._conjuncts:
            for conjunct in self._conjuncts:  # noqa: SIM110 - a generator slows each step down
                if not all(conjunct.evaluate(evaluator, change)):
                    return False
            return True
        return bool(evaluator.evaluate(self.whole))


class IncrementalCondition:
    """A conjunct of an invariant, or a union of sets over some keys. Raises DomainTooLarge."""

    def __init__(self, instance: Instance, e: ir.Expr) -> None:
        self.whole = Condition(instance, e)
        self.binders: dict[str, ir.Quant | ir.Fold] = {}  # its outer loops over many values
        self.narrowed: dict[str, Condition] = {}  # in each, one of these ranges only over KEYS
        for binder, narrowed in _narrow(e):
            self.binders[binder.name] = binder
            self.narrowed[binder.name] = Condition(instance, narrowed, [KEYS])
        self._types = {name: elem(binder.domain) for name, binder in self.binders.items()}
        self.uses = dict.fromkeys(self._list_uses(e, {}))

    def evaluate(self, evaluator: Evaluator, change: Change) -> Iterable[Value]:
        """The values of those parts that the change may have affected."""
        touched: dict[str, set[Value]] = {}
        for source, binder, position in self.uses:
            keys: set[Value] | None = None  # all
            if source in self.whole.asks:
                messages = [x for x in change.messages if x.name == source]
                if not messages:
                    continue
                if binder:
                    keys = {x.values[position] for x in messages}
            elif change.before[source] is evaluator.state[source]:
                continue
            elif binder:
                keys = _find_changed_keys(change.before[source], evaluator.state[source], position)
            if binder is None or keys is None:
                return [evaluator.evaluate(self.whole)]
            members = touched.setdefault(binder, set())
            for key in keys:
                if types.is_member(key, self._types[binder]):
                    members.add(key)
        return map(evaluator.evaluate, map(self.narrowed.__getitem__, touched), touched.values())

    def _list_uses(self, e: ir.Expr, names: dict[str | None, str | None]) -> Iterator[_Use]:
        """names: the binder for which each bound name stands, if any."""
        inner = parts(e)
        match e:
            case ir.Read() | ir.Apply(op="index"):
                yield from self._list_path_uses(e, [], names)
                return
            case ir.Apply(
                op="in_set" | "member", args=(key, ir.Expr(type=types.Set()) as collection)
            ):
                yield from self._list_path_uses(collection, [names.get(find_name(key))], names)
                inner = (key,)
            case ir.Quant() | ir.Fold() if e is self.binders.get(e.name):
                is_indices = isinstance(e.domain, ir.Apply) and e.domain.op == "indices"
                collection = parts(e.domain)[0] if is_indices else e.domain
                yield from self._list_path_uses(collection, [e.name], names)
                names = names | {e.name: e.name}
                inner = (e.body,)
            case ir.Let():
                yield from self._list_uses(e.value, names)
                names = names | {e.name: names.get(find_name(e.value))}
                inner = (e.body,)
            case ir.Sent():
                yield _make_use(e.message, [names.get(find_name(x)) for x in e.args])
        for part in inner:
            yield from self._list_uses(part, names)

    def _list_path_uses(
        self, e: ir.Expr, keys: list[str | None], names: dict[str | None, str | None]
    ) -> Iterator[_Use]:
        """The uses in `e[k1][k2]…`, where `keys` has the binder that each key is, if any."""
        match e:
            case ir.Read():
                yield _make_use(e.var, keys)
            case ir.Apply(op="index", args=(collection, key)):
                yield from self._list_uses(key, names)
                keys = [names.get(find_name(key)), *keys]
                yield from self._list_path_uses(collection, keys, names)
            case _:
                yield from self._list_uses(e, names)


def _make_use(source: str, keys: list[str | None]) -> _Use:
    return next((_Use(source, key, n) for n, key in enumerate(keys) if key), _Use(source))


def _find_changed_keys(old: Value, new: Value, depth: int) -> set[Value] | None:
    """The keys, members or indices at which two values differ, below `depth` maps; None for all."""
    if isinstance(old, Map) and isinstance(new, Map):
        if getattr(old, "rest", None) != getattr(new, "rest", None):  # the default of a huge map
            return None
        keys = set()
        for key, entry in new.new(old):
            changed = _find_changed_keys(old[key], entry, depth - 1) if depth else {key}
            if changed is None:
                return None
            keys |= changed
        return keys
    if not depth and isinstance(old, frozenset) and isinstance(new, frozenset):
        return set(old ^ new)
    if not depth and isinstance(old, tuple) and isinstance(new, tuple):
        return set(range(common_prefix_length(old, new), max(len(old), len(new))))
    return None


def _narrow(e: ir.Expr) -> Iterator[tuple[ir.Quant | ir.Fold, ir.Expr]]:
    """Yields each outer loop over many values, with an expression in which it takes only KEYS."""
    match e:
        case ir.If() if e.orelse == TRUE:
            yield from ((binder, replace(e, then=x)) for binder, x in _narrow(e.then))
        case ir.Let() | ir.Quant(kind="forall") | ir.Fold(kind="union", where=ir.Const()):
            yield from ((binder, replace(e, body=x)) for binder, x in _narrow(e.body))
            if not isinstance(e, ir.Let) and _has_many_values(t := elem(e.domain)):
                is_member = ir.Apply(e.type, "in_set", (ir.Local(t, e.name), e.domain))
                neutral = TRUE if isinstance(e, ir.Quant) else ir.Const(e.type, frozenset())
                body = ir.If(e.type, is_member, e.body, neutral)
                yield e, replace(e, domain=ir.Local(e.domain.type, KEYS), body=body)


def _has_many_values(t: types.Type) -> bool:
    return not isinstance(t, types.Sort | types.Int) or types.card(t) > MAX_CASES
