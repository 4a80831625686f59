"""Evaluates Boolean terms on many assignments at once.

The truth value of a term is a column of bits, one for each row. The unknowns of a symbolic value
are set so that it equals a given plain value. Unused parts, such as the payload of none, get
arbitrary values.
"""

from __future__ import annotations

from collections.abc import Container
from functools import reduce
from itertools import pairwise
from operator import and_, or_
from random import Random
from typing import Any

import z3

from spectrace.core.spec.typed.types import (
    BOOL,
    BagOf,
    Bool,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Tuple,
    Type,
    Union,
    card,
    children,
    values,
)
from spectrace.core.spec.typed.values import Bag, Value
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.bits import Bit, all_of, both, either, exactly_one, is_true_in, negation
from spectrace.proofs.smt.direct import variable
from spectrace.proofs.smt.terms import (
    FiniteMap,
    FiniteSequence,
    FiniteUnion,
    Mask,
    Maybe,
    OneHot,
    Product,
    SlotList,
    at_most,
    equal,
    is_flat,
    plain,
)

from .domains import pool

# the address of a term, its operator, and the addresses of its parts
Node = tuple[int, int, list[int]]


def unknowns(t: Type) -> int:
    """Roughly how many Boolean unknowns a symbolic value of this type has."""
    match t:
        case Option(e):
            return 1 + unknowns(e)
        case Record() | Tuple() | Union():
            return 1 + sum(map(unknowns, children(t)))
        case Set(e, cap):
            if is_flat(t):
                # overstated: counting many bits is slow
                return card(e) if card(e) <= 64 else card(e) ** 2
            return cap * (cap + unknowns(e))  # type: ignore[operator]
        case BagOf(e, int(cap)) | Seq(e, int(cap)):
            return cap + cap * unknowns(e)
        case MapOf(k, e):
            return card(k) * unknowns(e)
    return card(t)


def declare(t: Type, name: str) -> tuple[Any, Bit]:
    """A value of fresh variables, also in its unused parts, and the condition that it is valid."""
    rules: list[Bit] = []
    value = _declare(t, name, rules)
    return value, all_of(rules)


def _declare(t: Type, name: str, rules: list[Bit]) -> Any:
    def inner(e: Type, part: object) -> Any:
        return _declare(e, f"{name}.{part}", rules)

    match t:
        case Option(e):
            return Maybe(variable(f"{name}?"), inner(e, "the"))
        case Record(n, fs):
            return Product(n, tuple(inner(e, f) for f, e in fs))
        case Union(vs):
            tag = _one_of(f"{name}.is", [v.name for v in vs], rules)
            return FiniteUnion({v.name: (tag.cases[v.name], inner(v, v.name)) for v in vs})
        case Tuple(es):
            return Product(None, tuple(inner(e, i) for i, e in enumerate(es)))
        case Set(e, cap) if is_flat(t):
            mask = Mask({v: variable(f"{name}[{v}]") for v in values(e)})
            rules.append(cap is None or at_most(cap, mask.bits.values()))
            return mask
        case Set(e, int(cap)) | BagOf(e, int(cap)):
            return _declare_slots(t, [inner(e, i) for i in range(cap)], name, rules)
        case MapOf(k, e):
            return FiniteMap({x: inner(e, x) for x in values(k)})
        case Seq(e, int(cap)):
            length = _one_of(f"{name}.len", list(range(cap + 1)), rules)
            return FiniteSequence(length, tuple(inner(e, i) for i in range(cap)), e)
    if t == BOOL:
        return variable(name)
    return _one_of(name, list(values(t)), rules)


def _declare_slots(t: Type, items: list[Any], name: str, rules: list[Bit]) -> SlotList:
    """Slots of which a prefix is in use; the items of a set are distinct."""
    used = [variable(f"{name}.{i}!") for i in range(len(items))]
    rules += [either(a, negation(b)) for a, b in pairwise(used)]
    if isinstance(t, Set):
        pairs = [(i, j) for j in range(len(items)) for i in range(j)]
        rules += [negation(both(used[j], equal(items[i], items[j]))) for i, j in pairs]
    return SlotList(tuple(zip(used, items, strict=True)), isinstance(t, BagOf))


def _one_of(name: str, keys: list[Any], rules: list[Bit]) -> OneHot:
    """A one-hot choice among `keys`.

    Two keys need only one variable, and a single key none.
    """
    if len(keys) == 1:
        return OneHot({keys[0]: True})
    if len(keys) == 2:
        bit = variable(f"{name}={keys[1]}")
        return OneHot({keys[0]: negation(bit), keys[1]: bit})
    value = OneHot({k: variable(f"{name}={k}") for k in keys})
    rules.append(exactly_one(list(value.cases.values())))
    return value


def value_in(model: Any, v: Any) -> Value:
    """The plain value of v in a model of Z3. The model may be None if v is constant."""
    return plain(lambda bit: is_true_in(model, bit), v)


class Columns:
    """Truth values in `n` rows."""

    def __init__(self, n: int) -> None:
        self.n = n
        self.all = (1 << n) - 1
        self.columns: dict[int, int] = {}
        self.alive: list[Any] = []  # an address means something only while its term lives
        self.rng = Random(n)

    def assign(self, t: Type, v: Any, xs: list[Value]) -> None:
        """Sets the unknowns of the symbolic value `v` so that it equals xs[i] in row i."""
        match t:
            case Option(e):
                self._bit(v.present, [x is not None for x in xs])
                self.assign(e, v.payload, [self._any(e) if x is None else x for x in xs])
            case Record(_, fs):
                for i, (_, e) in enumerate(fs):
                    self.assign(e, v.parts[i], [x.values[i] for x in xs])
            case Tuple(es):
                for i, e in enumerate(es):
                    self.assign(e, v.parts[i], [x[i] for x in xs])
            case Union(vs):
                for variant in vs:
                    tag, record = v.variants[variant.name]
                    self._bit(tag, [x.name == variant.name for x in xs])
                    self.assign(
                        variant,
                        record,
                        [x if x.name == variant.name else self._any(variant) for x in xs],
                    )
            case Set() if isinstance(v, Mask):
                for k, bit in v.bits.items():
                    self._bit(bit, [k in x for x in xs])
            case Set(e) | BagOf(e):
                rows = [
                    [y for y in x for _ in range(x[y])] if isinstance(x, Bag) else list(x)
                    for x in xs
                ]
                for r in rows:
                    self.rng.shuffle(r)  # slots are in no order
                for i, (present, item) in enumerate(v.items):
                    self._bit(present, [i < len(r) for r in rows])
                    self.assign(e, item, [r[i] if i < len(r) else self._any(e) for r in rows])
            case MapOf(_, e):
                for k, cell in v.cells.items():
                    self.assign(e, cell, [x[k] for x in xs])
            case Seq(e):
                self._one_hot(v.length, [len(x) for x in xs])
                for i, item in enumerate(v.items):
                    self.assign(e, item, [x[i] if i < len(x) else self._any(e) for x in xs])
            case Bool():
                self._bit(v, xs)
            case _:
                self._one_hot(v, xs)

    def _any(self, t: Type) -> Value:
        return self.rng.choice(pool(t))

    def _one_hot(self, v: Any, xs: list[Value]) -> None:
        for k, bit in v.cases.items():
            self._bit(bit, [x == k for x in xs])

    def _bit(self, term: Bit, on: list[bool]) -> None:
        if isinstance(term, bool):
            assert all(x == term for x in on)
        elif direct.operator(term.ast) == z3.Z3_OP_NOT:
            self._bit(term.arg(0), [not x for x in on])
        else:
            self.alive.append(term)
            self.columns[term.ast.value] = int("".join("01"[x] for x in reversed(on)) or "0", 2)

    def column(self, term: Bit) -> int:
        """A bit mask of the rows in which the term is true."""
        if isinstance(term, bool):
            return self.all if term else 0
        bits = self.columns.get(term.ast.value)  # most terms are asked for many times
        if bits is None:
            self.alive.append(term)
            self.learn(in_order(term.ast, self.columns))
            bits = self.columns[term.ast.value]
        return bits

    def learn(self, nodes: list[Node]) -> None:
        """Computes the columns of these nodes.  The caller keeps their term alive."""
        columns = self.columns
        for node, operator, parts in nodes:
            if node not in columns:
                columns[node] = self._compute(operator, [columns[p] for p in parts])

    def _compute(self, operator: int, args: list[int]) -> int:
        match operator:
            case z3.Z3_OP_AND:
                return reduce(and_, args, self.all)
            case z3.Z3_OP_OR:
                return reduce(or_, args, 0)
            case z3.Z3_OP_NOT:
                return self.all & ~args[0]
            case z3.Z3_OP_EQ | z3.Z3_OP_IFF:
                return self.all & ~(args[0] ^ args[1])
            case z3.Z3_OP_ITE:
                return args[0] & args[1] | ~args[0] & args[2]
        raise AssertionError("an unknown without a value, or an unexpected connective")

    def value(self, v: Any, row: int) -> Value:
        """The plain value in a row."""
        return plain(lambda bit: bool(self.column(bit) >> row & 1), v)


def in_order(ast: z3.Ast, known: Container[int] = ()) -> list[Node]:
    """The nodes of a term that are not known, parts first.  Without recursion: terms are deep."""
    nodes: dict[int, Node] = {}
    stack: list[tuple[z3.Ast, list[z3.Ast] | None]] = [(ast, None)]
    while stack:
        node, parts = stack.pop()
        if parts is not None:
            nodes[node.value] = node.value, direct.operator(node), [p.value for p in parts]
        elif node.value not in nodes:
            parts = direct.arguments(node)
            stack.append((node, parts))
            stack += [(p, None) for p in parts if p.value not in known and p.value not in nodes]
    return list(nodes.values())
