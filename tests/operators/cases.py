"""Test cases for the operator table: for each operator, the types of its arguments (and its
attribute).

Proposed types that the operator's type rule rejects are skipped. An operator that `ARGUMENTS` does
not name is tested on types of every family.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import islice, pairwise, product
from random import Random
from typing import Any

from spectrace.core.spec.typed.build import build, elem_type, fit
from spectrace.core.spec.typed.ir import Const, Expr, Read
from spectrace.core.spec.typed.operators import TABLE, OperatorRow
from spectrace.core.spec.typed.subtyping import TypeMismatch
from spectrace.core.spec.typed.types import (
    BOOL,
    BagOf,
    Infinite,
    Int,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Tuple,
    Type,
    Union,
    Unknown,
    card,
    dict_parts,
    dict_with,
    pairs_of,
    show,
)

from . import domains
from .domains import (
    BAGS,
    INTS,
    MAPS,
    OPTIONS,
    RECORDS,
    SCALARS,
    SEQS,
    SETS,
    SLOTS,
    TUPLES,
    TYPES,
    UNIONS,
    pool,
)

Arguments = Iterator[tuple[tuple[Type, ...], Any]]
# combinations of argument values per case: in default tests, and in slow ones
ROWS = 24
MORE = 96


@dataclass(frozen=True)
class Case:
    """An expression over variables a, b, c."""

    name: str
    expr: Expr
    vars: dict[str, Type]

    def rows(self, most: int = ROWS) -> list[dict[str, Any]]:
        """All combinations of values of the variables, or `most` random ones if there are more."""
        pools = [pool(t) for t in self.vars.values()]
        size = 1
        for p in pools:
            size *= len(p)
        if size <= most:
            candidates = list(product(*pools))
        else:
            rng = Random(self.name)
            candidates = [tuple(map(rng.choice, pools)) for _ in range(most)]
        return [dict(zip(self.vars, vs, strict=True)) for vs in candidates]


def _each(types: list[Type], attr: Any = None) -> Arguments:
    yield from (((t,), attr) for t in types)


def _pairs(types: list[Type]) -> Arguments:
    """Pairs each type of a family with itself and with the next one, which may be incompatible."""
    yield from (
        ((a, types[(i + d) % len(types)]), None) for i, a in enumerate(types) for d in (0, 1)
    )


def _ints(n: int = 2) -> Arguments:
    yield from ((ts, None) for ts in product(INTS, repeat=n))


def _comparable_pairs() -> Arguments:
    for family in (SCALARS, OPTIONS, RECORDS, TUPLES, UNIONS, SETS, SLOTS, SEQS, BAGS, MAPS):
        yield from _pairs(family)
    yield from (((t, Option(t)), None) for t in [*SCALARS, domains.PAIR, domains.LOG])
    yield from (((Option(t), t), None) for t in [domains.SIGNED, domains.NODE, domains.VOTE])
    yield from (((a, b), None) for a, b in pairwise(SLOTS[:5]))
    yield (Seq(domains.SMALL, 2), Seq(domains.SIGNED, 3)), None


def _elements(collections: list[Type]) -> Arguments:
    """Pairs of the type of a candidate element and the type of a collection."""
    for c in collections:
        e = elem_type(c)
        yield (e, c), None
        if isinstance(e, Int):
            yield (domains.SIGNED, c), None
            yield (Int(-500, 500), c), None
            yield (Option(domains.SHIFTED), c), None
        elif not isinstance(e, Option):
            yield (Option(e), c), None


def _swap(candidates: Arguments) -> Arguments:
    yield from (((b, a), attr) for (a, b), attr in candidates)


def _sets() -> Arguments:
    yield from _pairs(SETS)
    yield from _pairs(SLOTS)
    yield from (((Set(e), Set(e, 2)), None) for e in (domains.NODE, domains.SMALL))
    yield (Set(Int(0, 40), 2), Set(Int(0, 63))), None
    yield (Set(Int(0, 63)), Set(Int(0, 40), 2)), None
    yield (Set(Int(0, 1000), 8), Set(Int(500, 3000), 2)), None
    yield (Set(Option(domains.COLOUR)), Set(domains.COLOUR)), None


def _literals() -> Arguments:
    yield (), None
    wholes = [domains.LOG, domains.PAIR, SETS[0], SEQS[0], BAGS[0], MAPS[0], UNIONS[0]]
    for t in [*SCALARS, *OPTIONS, *RECORDS[:3], *wholes, Int(0, 5000)]:
        yield (t,), None
        yield (t, t), None
    yield (domains.SMALL, domains.SIGNED, domains.SHIFTED), None
    yield (domains.SIDE, Option(domains.SIDE)), None
    yield (Int(0, 5000), Int(-10, 10), Int(3, 3)), None
    yield (domains.LOG, domains.LOG, domains.LOG), None


def _record_literals() -> Arguments:
    yield from ((tuple(e for _, e in r.fields), r) for r in RECORDS if isinstance(r, Record))
    yield (domains.SHIFTED, domains.NODE), domains.VOTE
    yield (domains.SIGNED, domains.VOTE, domains.NODE), domains.PROMISE


def _fields(with_value: bool) -> Arguments:
    for r in RECORDS:
        assert isinstance(r, Record)
        for name, t in r.fields:
            yield ((r, t) if with_value else (r,)), name
    if with_value:
        yield (domains.VOTE, domains.SIGNED), "bal"
        yield (domains.LOG, domains.VOTE), "vote"


def _items(with_value: bool) -> Arguments:
    for t in TUPLES:
        assert isinstance(t, Tuple)
        for i, e in enumerate(t.elems):
            yield ((t, e) if with_value else (t,)), i
    if with_value:
        yield (domains.PAIR, domains.SMALL), 1


def _tuple_literals() -> Arguments:
    yield from ((t.elems, None) for t in TUPLES if isinstance(t, Tuple))
    yield (domains.SINGLE, domains.ONLY), None
    yield (Set(domains.NODE), Seq(domains.SMALL, 2), domains.VOTE), None


def _index_arguments() -> Arguments:
    """Pairs of a map type and a key type, and of a sequence type and an index type."""
    for m in MAPS:
        assert isinstance(m, MapOf)
        yield (m, m.key), None
    yield (MapOf(domains.SIGNED, domains.COLOUR), domains.SMALL), None
    yield (MapOf(Option(domains.SIDE), domains.SIDE), domains.SIDE), None
    for s in SEQS:
        yield (s, Int(-1, 3)), None
        yield (s, Int(0, 20)), None


def _indexed_with() -> Arguments:
    for (c, i), _ in _index_arguments():
        yield (c, i, c.val if isinstance(c, MapOf) else elem_type(c)), None
    yield (Seq(domains.SMALL, 2), Int(0, 1), domains.SIGNED), None
    yield (MapOf(domains.NODE, Int(-1, 1)), domains.NODE, domains.SMALL), None


def _slices() -> Arguments:
    for s in SEQS:
        yield (s, Int(-1, 3), Int(0, 4)), None
    yield (Seq(Int(0, 15), 15), Int(0, 15), Int(0, 15)), None
    yield (domains.LONG, Int(0, 17), Int(-2, 17)), None


def _bag_elements() -> Arguments:
    for b in BAGS:
        e = elem_type(b)
        yield (b, e), None
        if isinstance(e, Int):
            yield (b, domains.SHIFTED), None
            yield (b, Int(-3, 0)), None
            yield (b, Option(domains.SMALL)), None


def _union_fields() -> Arguments:
    """Each union with each field that at least one of its records has."""
    for u in UNIONS:
        assert isinstance(u, Union)
        yield from (((u,), f) for f in dict.fromkeys(f for v in u.variants for f, _ in v.fields))
    yield (
        (Union((domains.VOTE, Record("Other", (("val", domains.NODE), ("bal", Int(-3, 9)))))),),
        "bal",
    )


def _variants() -> Arguments:
    yield from (((u,), v.name) for u in UNIONS if isinstance(u, Union) for v in u.variants)


def _injections() -> Arguments:
    yield from (((v,), u) for u in UNIONS if isinstance(u, Union) for v in u.variants)


DICTS = [
    dict_with(Set(Tuple((key, value)), capacity))
    for key, value, capacity in [
        (domains.NODE, BOOL, None),
        (domains.SMALL, Option(domains.SIGNED), 2),
        (domains.PAIR, Set(domains.NODE), 2),
        (Int(-60, 60), domains.COLOUR, 3),
    ]
]


def _keys() -> Arguments:
    """Pairs of a dictionary type and a key type, which may be wider."""
    yield from (((t, dict_parts(t)[0]), None) for t in DICTS)
    yield (DICTS[0], Option(domains.NODE)), None
    yield (DICTS[1], domains.SIGNED), None


FITS: list[tuple[Type, Type]] = [
    *((a, b) for a in INTS for b in INTS),
    *((a, Option(b)) for a in INTS for b in INTS[:2]),
    *((Option(a), b) for a in INTS for b in INTS[:2]),
    *((Option(a), Option(b)) for a in INTS for b in INTS),
    (domains.COLOUR, Option(domains.COLOUR)),
    (Option(domains.COLOUR), domains.COLOUR),
    (domains.LOG, Option(domains.LOG)),
    (Option(domains.LOG), domains.LOG),
    (domains.PAIR, Option(Tuple((BOOL, domains.SMALL)))),
    (Option(domains.PAIR), Option(Tuple((BOOL, domains.SMALL)))),
    (domains.PAIR, Tuple((Option(BOOL), Int(0, 0)))),
    (Tuple((domains.LONG, domains.SMALL)), Tuple((Seq(SMALL_ := Int(0, 10), 15), domains.SIGNED))),
    (
        Record("R", (("a", domains.SMALL), ("b", BOOL))),
        Record("R", (("a", domains.SIGNED), ("b", BOOL))),
    ),
    (MapOf(domains.NODE, domains.SMALL), MapOf(domains.NODE, domains.SIGNED)),
    (MapOf(domains.NODE, domains.SMALL), MapOf(domains.NODE, Int(-10, 10))),
    (MapOf(domains.NODE, domains.LONG), MapOf(domains.NODE, Seq(SMALL_, 8))),
    (MapOf(domains.NODE, domains.SMALL), MapOf(domains.NODE, Option(domains.SIGNED))),
    (Seq(domains.SMALL, 2), Seq(domains.SMALL, 1)),
    (Seq(domains.SMALL, 2), Seq(domains.SMALL, 5)),
    (Seq(domains.SMALL, 2), Seq(domains.SIGNED, 2)),
    (Seq(domains.SMALL, 3), Seq(Option(domains.SIGNED), 2)),
    (Seq(domains.SMALL, 3), Seq(domains.SMALL, 0)),
    (domains.LONG, Seq(SMALL_, 5)),
    (Seq(SMALL_, 5), domains.LONG),
    (Seq(Int(0, 15), 15), Seq(Int(0, 15), 16)),
    (Seq(Int(0, 15), 16), Seq(Int(0, 15), 15)),
    (Set(domains.SMALL), Set(domains.SIGNED)),
    (Set(domains.SMALL), Set(Int(-5, 5))),
    (Set(domains.NODE), Set(domains.NODE, 2)),
    (Set(domains.NODE, 2), Set(domains.NODE)),
    (Set(domains.NODE), Set(Option(domains.NODE))),
    (Set(domains.SMALL), Set(Int(0, 300), 2)),
    (Set(Int(0, 300), 2), Set(domains.SMALL)),
    (Set(Int(0, 300), 3), Set(Int(-5, 299), 2)),
    (Set(Int(0, 300), 2), Set(Int(0, 300), 7)),
    (Set(Int(0, 63)), Set(Int(0, 64))),
    (Set(Int(0, 64)), Set(Int(0, 63))),
    (Set(Int(0, 40), 2), Set(Int(0, 63))),
    (Set(Int(0, 63)), Set(Int(0, 40), 2)),
    (Set(Set(domains.NODE)), Set(Set(domains.NODE, 2))),
    (BagOf(domains.SMALL, 2), BagOf(domains.SMALL, 1)),
    (BagOf(domains.SMALL, 2), BagOf(domains.SIGNED, 3)),
    (BagOf(domains.BYTE, 9), BagOf(domains.SMALL, 2)),
    (BagOf(domains.SIGNED, 3), BagOf(domains.BYTE, 9)),
    (Option(Set(domains.SMALL)), Option(Set(domains.SMALL, 2))),
    (Option(domains.VOTE), domains.VOTE),
    (domains.VOTE, Union((domains.PREPARE, domains.VOTE))),
    *((u, v) for u in UNIONS if isinstance(u, Union) for v in u.variants),
    (UNIONS[0], UNIONS[2]),
    (UNIONS[2], Option(UNIONS[0])),
    (UNIONS[0], Union((domains.PROMISE, domains.PREPARE, domains.EMPTY))),
    (Set(domains.PREPARE), Set(UNIONS[0])),
    (Set(UNIONS[0]), Set(domains.PREPARE)),
    (Seq(UNIONS[0], 2), Seq(UNIONS[2], 2)),
]


def _fits() -> Arguments:
    yield from (((a,), b) for a, b in FITS)


SETS_OF_SETS: list[Type] = [
    *(Set(Set(t)) for t in (domains.NODE, domains.SMALL, domains.PAIR, Option(domains.COLOUR))),
    Set(Set(domains.NODE, 2), 2),
    Set(Set(Int(-300, 300), 3), 2),
    Set(Set(Int(0, 5000), 2), 2),
    Set(Set(domains.VOTE), 3),
]
ARGUMENTS: dict[str, Callable[[], Arguments]] = {
    "not": lambda: _each([BOOL]),
    **dict.fromkeys(("eq", "lt"), _comparable_pairs),
    **dict.fromkeys(("ne", "gt", "le", "ge"), lambda: islice(_comparable_pairs(), 0, None, 3)),
    **dict.fromkeys(("add", "sub", "mul", "div", "mod", "span"), _ints),
    "neg": lambda: _each(list(INTS)),
    "member": lambda: _elements([*SETS, *SLOTS, *SEQS, *BAGS]),
    "in_set": lambda: _elements([*SETS, *SLOTS]),
    **dict.fromkeys(("union", "inter", "diff", "subset"), _sets),
    "len": lambda: _each([*SETS, *SLOTS, *SEQS, *BAGS]),
    "set": _literals,
    "endless": lambda: (((), t) for t in [*SCALARS, domains.LOG]),
    "all": lambda: (
        ((), t)
        for t in [*SCALARS, domains.VOTE, Option(domains.COLOUR), Set(domains.NODE), Int(0, 99)]
    ),
    **dict.fromkeys(
        ("minset", "maxset"), lambda: _each([*SETS, *SLOTS, Set(Option(domains.RANKED))])
    ),
    "subsets": lambda: _each(
        [Set(domains.NODE), Set(domains.COLOUR), Set(domains.PAIR), Set(domains.NODE, 2)]
    ),
    **dict.fromkeys(("union_of", "intersection_of"), lambda: _each(SETS_OF_SETS)),
    "reachable": lambda: (
        ((Set(start), Set(Tuple((node, node)), capacity)), None)
        for start, node in [(domains.NODE, domains.NODE), (Int(0, 1), Int(1, 3))]
        for capacity in (None, 2)
    ),
    "record": _record_literals,
    "field": lambda: _fields(False),
    "with_field": lambda: _fields(True),
    "tuple": _tuple_literals,
    "item": lambda: _items(False),
    "with_item": lambda: _items(True),
    "shape_field": _union_fields,
    "fits": _fits,
    "inject": _injections,
    **dict.fromkeys(("is", "project"), _variants),
    "index": _index_arguments,
    "with_index": _indexed_with,
    "dict": lambda: _each(list(map(pairs_of, DICTS))),
    "dict_keys": lambda: _each(DICTS),
    **dict.fromkeys(("entry", "has_key", "without_key"), _keys),
    "with_entry": lambda: (((t, k, dict_parts(t)[1]), None) for (t, k), _ in _keys()),
    "seq": _literals,
    "concat": lambda: _pairs(SEQS),
    "slice": _slices,
    "count": _bag_elements,
    "bag_add": _bag_elements,
    "bag_remove": _bag_elements,
}
NAMES = "abc"
EMPTY_LITERALS = [
    Const(Set(Unknown()), frozenset()),
    Const(Set(Set(Unknown())), frozenset([frozenset()])),
    Const(Seq(Unknown(), 0), ()),
    Const(Option(Unknown()), None),
]
COMBINATIONS = 24  # of types, for a row that `ARGUMENTS` does not name


def _any_types(op: str) -> Arguments:
    """At most COMBINATIONS combinations of argument types that an operator accepts."""
    row = TABLE[op]
    candidates = [types for types in product(TYPES, repeat=len(row.params)) if _takes(row, types)]
    sample = (
        candidates
        if len(candidates) <= COMBINATIONS
        else Random(op).sample(candidates, COMBINATIONS)
    )
    yield from ((types, None) for types in sample)


def _takes(row: OperatorRow, types: tuple[Type, ...]) -> bool:
    try:
        row.type(types, None)
    except TypeMismatch:
        return False
    return True


def cases(op: str) -> list[Case]:
    """The test expressions of an operator, with variables and with constants as arguments."""
    out: dict[str, Case] = {}
    for types, attr in ARGUMENTS[op]() if op in ARGUMENTS else _any_types(op):
        of = show(attr) if isinstance(attr, Type) else str(attr or "")
        name = f"{op} {', '.join(map(show, types))} {of}".strip()
        for case in _variants_of(name, op, types, attr):
            out.setdefault(case.name, case)
    for case in _with_empty_literals(op) if TABLE[op].call else ():
        out.setdefault(case.name, case)
    return list(out.values())


def _with_empty_literals(op: str) -> Iterator[Case]:
    """Calls whose arguments are literals with an unknown element type, such as `{}` and `none`."""
    for args in product(EMPTY_LITERALS, repeat=len(TABLE[op].params)):
        if _takes(TABLE[op], tuple(a.type for a in args)):
            e = build(op, args)
            yield Case(
                f"{op} {', '.join(repr(a.value) for a in args)}",
                fit(e, _bool_for_unknown(e.type)),
                {},
            )


def _bool_for_unknown(t: Type) -> Type:
    """The type with bool for an unknown element type.

    In a spec, the variable that stores the value would supply the type.
    """
    match t:
        case Unknown():
            return BOOL
        case Set(e, cap):
            return Set(_bool_for_unknown(e), cap)
        case Seq(e, cap):
            return Seq(_bool_for_unknown(e), cap)
    return t


def _variants_of(name: str, op: str, types: tuple[Type, ...], attr: Any) -> Iterator[Case]:
    rng = Random(name)
    for constant in _constant_positions(len(types), name):
        args: list[Expr] = []
        for i, t in enumerate(types):
            args.append(_literal(t, rng.choice(pool(t))) if i in constant else Read(t, NAMES[i]))
        try:
            e = build(op, tuple(args), attr)
        except TypeMismatch:
            return
        if not _finite(e.type):
            return
        vars = {NAMES[i]: t for i, t in enumerate(types) if i not in constant}
        yield Case(name + (f" constant {constant}" if constant else ""), e, vars)


def _literal(t: Type, v: Any) -> Const:
    return Const(Int(v, v) if isinstance(t, Int) else t, v)


def _constant_positions(n: int, name: str) -> list[tuple[int, ...]]:
    """Which arguments to make constant: none, and in one case of five also each one and all."""
    sample = [(), *((i,) for i in range(n))] if n > 1 else [()]
    return [*sample, tuple(range(n))] if n and Random(name).random() < 0.2 else sample[:1]


def _finite(t: Type) -> bool:
    try:
        return card(t) >= 0
    except Infinite:
        return False
