"""States over sorts without a size: symbols for the parts of each variable, and relations for each
kind of message.

A map to an ordered type is two relations, "x <= m[k]" and "x < m[k]"; a map to another sort is one,
"x is m[k]". Totality (m[k] exists) is asserted only for the terms of a query, and for all k only
as a last resort. Messages have a relation for each pattern of fields that the spec uses, so that
"sent M(a, _)" needs no quantifier.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import field
from itertools import product
from typing import Any

import z3

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed import types
from spectrace.core.typed.model import MessageDecl
from spectrace.engines.smt.unbounded import names
from spectrace.engines.smt.unbounded.formula import (
    FALSE,
    F,
    both,
    either,
    every,
    implies,
    same,
    unknown,
)
from spectrace.engines.smt.unbounded.shapes import (
    Cut,
    Members,
    NeedsNumbers,
    NotEncodable,
    Opt,
    Parts,
    Pick,
    SymbolicMap,
    SymbolicSequence,
    SymbolicUnion,
    Term,
    Value,
)
from spectrace.engines.smt.unbounded.values import World

Pattern = tuple[str, ...]
Make = Callable[[list[Any]], Value]


@dataclass(frozen=True)
class SymbolLookup:
    """A total function encoded as a relation: the sorts of its keys, the sort of its value, and the
    relation `at`.
    """

    name: str
    keys: tuple[Any, ...]
    sort: Any
    at: Callable[[list[Any], Any], Any]


@dataclass
class Symbols:
    """Makes the symbols of a state, and collects axioms about them.

    prefix: starts the name of each symbol.
    """

    world: World
    prefix: str = ""
    axioms: list[Any] = field(default_factory=list)
    lookups: list[SymbolLookup] = field(default_factory=list)

    def value(self, name: str, t: types.Type, keys: tuple[Any, ...] = ()) -> Make:
        """Declares symbols for a value of type t that depends on keys of the sorts `keys`. Returns
        a function from the terms of the keys to the value.
        """
        match t:
            case types.Bool():
                f = self._function(name, keys, z3.BoolSort())
                return lambda ks: same(f(*ks))
            case types.Option(e):
                there = self.value(name + "?", types.Bool(), keys)
                inner = self.value(name, e, keys)
                return lambda ks: Opt(there(ks), inner(ks))
            case types.Record(_, fs):
                return self._parts([(f"{name}:{n}", f) for n, f in fs], keys, t.name)
            case types.Union():
                return self._one_of(name, t, keys)
            case types.Tuple(es):
                return self._parts([(f"{name}[{i}]", e) for i, e in enumerate(es)], keys)
            case types.Set(e, None):
                return self._set(name, e, keys)
            case types.MapOf(k, v):
                return self._map(name, k, v, keys)
            case types.Set():
                raise NotEncodable(
                    f"`{name}` is a set with a capacity",
                    "omit the capacity: the proof covers any number of elements",
                )
            case types.Seq(e, _):
                return self._sequence(name, t, keys)
            case types.BagOf():
                raise NotEncodable(
                    f"`{name}` is of type {types.show(t)}: multiplicities are not encoded",
                    HINT,
                )
        return self._scalar(name, t, keys)

    def _function(self, name: str, keys: tuple[Any, ...], sort: Any) -> Any:
        return (
            z3.Function(self.prefix + name, *keys, sort)
            if keys
            else lambda *_: z3.Const(self.prefix + name, sort)
        )

    def _parts(
        self, named: list[tuple[str, types.Type]], keys: tuple[Any, ...], record: str = ""
    ) -> Make:
        parts = [self.value(n, t, keys) for n, t in named]
        return lambda ks: Parts(tuple(p(ks) for p in parts), record)

    def _one_of(self, name: str, t: types.Union, keys: tuple[Any, ...]) -> Make:
        w = self.world
        tags = types.Enum(types.show(t), tuple(r.name for r in t.variants))
        tag = self.value(f"{name} is", tags, keys)
        records = {r.name: self.value(f"{name} as {r.name}", r, keys) for r in t.variants}
        return lambda ks: SymbolicUnion(
            {n: Opt(w.is_(tag(ks), w.member(tags, n)), record(ks)) for n, record in records.items()}
        )

    def _set(self, name: str, e: types.Type, keys: tuple[Any, ...]) -> Make:
        w = self.world
        cases = {
            tag: self._function(f"{name} {tag}", (*keys, *sorts), z3.BoolSort())
            for tag, sorts, _ in w.alternatives(e)
        }

        def has(ks: list[Any], x: Value) -> F:
            out = FALSE
            for cond, tag, scalars in w.scalars(e, x):
                out = either(
                    out,
                    both(cond, w.within_all(scalars, lambda xs, f=cases[tag]: same(f(*ks, *xs)))),  # type: ignore[misc]
                )
            return out

        if w.numbers:
            ks = [unknown(k) for k in keys]
            self.axioms.append(
                every(ks, w.for_all(e, lambda x: implies(has(ks, x), w.fits(e, x)))).pos
            )
        return lambda ks: Members(e, lambda x: has(ks, x))

    def _map(self, name: str, k: types.Type, v: types.Type, keys: tuple[Any, ...]) -> Make:
        w = self.world
        cases = w.alternatives(k)
        if isinstance(k, types.Union):
            raise NotEncodable(f"the keys of `{name}` are of several records", "use a map for each")
        if len(cases) != 1:
            raise NotEncodable(
                f"the keys of `{name}` may be none",
                "use a map for the other keys, and a separate variable for none",
            )
        inner = self.value(name, v, (*keys, *cases[0][1]))
        return lambda ks: SymbolicMap(
            k, lambda x: w.within_all(w.scalars(k, x)[0][2], lambda xs: inner([*ks, *xs]))
        )

    def _sequence(self, name: str, t: types.Seq, keys: tuple[Any, ...]) -> Make:
        if not self.world.numbers:
            raise NeedsNumbers
        length = self._number(f"{name}#", types.Int(0, t.cap), keys)
        items = self.value(f"{name}[]", t.elem, (*keys, z3.IntSort()))
        return lambda ks: SymbolicSequence(t.elem, length(ks), lambda i: items([*ks, i]))

    def _scalar(self, name: str, t: types.Type, keys: tuple[Any, ...]) -> Make:
        sort = self.world.sort(t)
        if isinstance(t, types.Int) and self.world.numbers:
            return self._number(name, t, keys)
        if not keys or isinstance(t, types.Enum) or keys[-1] == z3.IntSort():
            f = self._function(name, keys, sort)
            return lambda ks: Term(f(*ks))
        return (
            self._cut(name, keys, sort)
            if isinstance(t, types.Int)
            else self._pick(name, keys, sort)
        )

    def _number(self, name: str, t: types.Int, keys: tuple[Any, ...]) -> Make:
        f = self._function(name, keys, z3.IntSort())
        ks = [unknown(k) for k in keys]
        self.axioms.append(every(ks, self.world.in_range(t, Term(f(*ks)))).pos)
        return lambda ks: Term(f(*ks))

    def _cut(self, name: str, keys: tuple[Any, ...], sort: Any) -> Make:
        w = self.world
        ge, gt = (
            z3.Function(f"{self.prefix}{name} {op}", *keys, sort, z3.BoolSort())
            for op in (">=", ">")
        )
        ks = [unknown(k) for k in keys]
        x = unknown(sort)
        y = unknown(sort)
        below = w.lt(y, x).pos
        self.axioms += [
            z3.ForAll([*ks, x], z3.Implies(gt(*ks, x), ge(*ks, x))),
            z3.ForAll([*ks, x, y], z3.Implies(z3.And(ge(*ks, x), below), gt(*ks, y))),
            z3.ForAll(
                [*ks, x, y],
                z3.Implies(z3.And(ge(*ks, x), z3.Not(gt(*ks, x)), ge(*ks, y), x != y), gt(*ks, y)),
            ),
            z3.ForAll([*ks], ge(*ks, w.least(sort))),
        ]
        self.lookups.append(
            SymbolLookup(name, keys, sort, lambda ks, x: z3.And(ge(*ks, x), z3.Not(gt(*ks, x))))
        )
        return lambda ks: Cut(sort, lambda x: same(ge(*ks, x)), lambda x: same(gt(*ks, x)))

    def _pick(self, name: str, keys: tuple[Any, ...], sort: Any) -> Make:
        f = z3.Function(self.prefix + name, *keys, sort, z3.BoolSort())
        ks = [unknown(k) for k in keys]
        x = unknown(sort)
        y = unknown(sort)
        self.axioms.append(z3.ForAll([*ks, x, y], z3.Implies(z3.And(f(*ks, x), f(*ks, y)), x == y)))
        self.lookups.append(SymbolLookup(name, keys, sort, lambda ks, x: f(*ks, x)))
        return lambda ks: Pick(sort, lambda x: same(f(*ks, x)))


HINT = (
    "keep what the argument needs in sets or maps (a log: a map from positions, a vote count: "
    "a set and a quorum)"
)


# messages


class Relations:
    """The symbols of the message relations, one for each pattern in use. In a pattern a field is
    "_" (anything), or the tag of a case of its type.
    """

    def __init__(self, world: World, messages: dict[str, MessageDecl]) -> None:
        self.world = world
        self.messages = messages
        self.used: dict[tuple[str, Pattern], Any] = {}

    def fields(self, message: str) -> list[tuple[str, types.Type]]:
        d = self.messages[message]
        extra = [("to", d.to), ("from", d.sender)]
        return [*d.payload.fields, *((n, t) for n, t in extra if t is not None)]

    def sorts(self, message: str, pattern: Pattern) -> list[Any]:
        """The sorts of the terms in a pattern."""
        out: list[Any] = []
        for (_, t), tag in zip(self.fields(message), pattern, strict=True):
            out += next((s for name, s, _ in self.world.alternatives(t) if name == tag), [])
        return out

    def symbol(self, message: str, pattern: Pattern) -> Any:
        key = message, pattern
        if key not in self.used:
            sorts = self.sorts(message, pattern)
            name = names.message(message, pattern)
            self.used[key] = (
                z3.Function(name, *sorts, z3.BoolSort()) if sorts else lambda *_: z3.Bool(name)
            )
        return self.used[key]

    def whole(self, message: str) -> list[Pattern]:
        """The patterns without "_"."""
        return list(
            product(
                *(
                    [tag for tag, _, _ in self.world.alternatives(t)]
                    for _, t in self.fields(message)
                )
            )
        )

    def finer(self, message: str, a: Pattern, b: Pattern) -> bool:
        return a != b and all(x == y or y == "_" for x, y in zip(a, b, strict=True))

    def project(self, message: str, a: Pattern, b: Pattern, xs: list[Any]) -> list[Any]:
        """Of the terms xs of pattern a, those whose fields are not "_" in the coarser pattern b."""
        out = []
        at = 0
        for (_, t), tag, coarse in zip(self.fields(message), a, b, strict=True):
            n = len(next((s for name, s, _ in self.world.alternatives(t) if name == tag), []))
            out += xs[at : at + n] if coarse != "_" else []
            at += n
        return out

    def axioms(self) -> Iterator[Any]:
        """A message that matches a pattern matches every coarser one."""
        for (m, a), f in list(self.used.items()):
            for (n, b), g in list(self.used.items()):
                if m == n and self.finer(m, a, b):
                    xs = [unknown(s) for s in self.sorts(m, a)]
                    yield every(xs, implies(same(f(*xs)), same(g(*self.project(m, a, b, xs))))).pos

    def lookups(self) -> Iterator[tuple[tuple[Any, ...], Callable[[list[Any]], Any]]]:
        """For each pattern with "_": the sorts of its terms, and a function from such terms to the
        axiom that a match implies that there is a whole message.
        """
        for (m, a), f in list(self.used.items()):
            if "_" in a:
                yield (
                    tuple(self.sorts(m, a)),
                    lambda xs, m=m, a=a, f=f: z3.Implies(f(*xs), self._whole(m, a, xs)),  # type: ignore[misc]
                )

    def _whole(self, m: str, a: Pattern, xs: list[Any]) -> Any:
        cases = []
        for b in self.whole(m):
            if not self.finer(m, b, a):
                continue
            ys = [unknown(s) for s in self.sorts(m, b)]
            condition = z3.And(
                self.symbol(m, b)(*ys),
                *(y == x for y, x in zip(self.project(m, b, a, ys), xs, strict=True)),
            )
            cases.append(z3.Exists(ys, condition) if ys else condition)
        return z3.Or(*cases)


Net = Callable[[str, Pattern, list[Any]], F]


def empty(_: str, __: Pattern, ___: list[Any]) -> F:
    """The network before any message was sent."""
    return FALSE


def of(relations: Relations) -> Net:
    """The messages that the symbols stand for."""
    return lambda m, p, xs: same(relations.symbol(m, p)(*xs))
