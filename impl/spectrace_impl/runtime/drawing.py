"""Draws the values that a spec leaves open: uniformly, or by proposals if they are too many to try.

In a uniformly random order (`shuffle`), the first value that enables a step is uniform among all
that do. So is the first of several independent draws (`draw_value`), which need no list of values.
The rest of this module is for a parameter with more than MAX_UNIFORM values, if such draws fail, or
would soon use its range up (`compares_with_state`).

A node of `spectrace run` has to find arguments that enable an action. Its ranges are practically
unbounded, so a uniformly random number would hardly ever satisfy `require n == len(log)`.

A guard such as that, or `b > ballot`, is true near a value that it mentions. The parts of guards
that can be evaluated without the parameters, here `len(log)` and `ballot`, are called *anchors*.
There are three groups of candidates:

    near      the numbers in the anchors' values, and their neighbours
    derived   their sums and differences, and random numbers a little above or anywhere below them
    far       random values of the whole type

They are tried in this order if a guard compares the parameter with variables, since a ballot that
is drawn from the whole range would soon use that range up. Otherwise the far ones come first. The
node runs the action to test each candidate, so a poor guess can only miss a step.
"""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence, Set
from contextlib import suppress
from itertools import chain, islice

from spectrace.core.interface.spec import (
    Bag,
    EvaluationError,
    Id,
    Map,
    Rec,
    Value,
    conjuncts,
    expressions_of,
    free_names,
    ir,
    parts,
    reads,
    statements,
    types,
    variants,
)
from spectrace_impl.records.conditions import find_name

MAX_UNIFORM = 1_024  # all values of a parameter are tried only if its type has at most this many
MAX_TRIED = 64  # or this many, if the parameters of an action have too many combinations
MAX_DRAWS = 200  # of parameters that are too many to list
MAX_ANCHORS = 8
MAX_SCANNED = 1_000  # parts of the values that are searched for anchors
NEIGHBOURS = range(-2, 9)
RANDOM_DRAWS = 16
MAX_ITEMS = 3  # half of the drawn collections have at most this many items
CLASSES = {
    types.Bool: bool,
    types.Int: int,
    types.Seq: tuple,
    types.Set: frozenset,
    types.BagOf: Bag,
}
READS_STATE = ""  # `free_names` includes this if an expression reads variables


def shuffle(values: list[Value], rng: random.Random) -> Iterator[Value]:
    """Empties a list in a uniformly random order. It draws only as far as the caller reads."""
    while len(values) > 1:
        at = rng.randrange(len(values))
        values[at], values[-1] = values[-1], values[at]
        yield values.pop()
    yield from values


def shuffle_except(values: Sequence[Value], skipped: int, rng: random.Random) -> Iterator[Value]:
    """Like `shuffle`, without the value at one index, if there is such. It copies nothing."""
    moved: dict[int, int] = {}  # the swaps of `shuffle`
    for last in reversed(range(len(values) - (skipped < len(values)))):
        at = rng.randrange(last + 1) if last else 0
        index, moved[at] = moved.get(at, at), moved.get(last, last)
        yield values[index + (index >= skipped)]


def is_choice_of_peer(choice: ir.Choose) -> bool:
    """Is it `choose peer in Node where peer != self`? Its options need no listing."""
    is_whole = isinstance(choice.domain, ir.Apply) and choice.domain.op == "all"
    match choice.where:
        case ir.Apply(op="ne", args=sides) if is_whole:
            return set(map(find_name, sides)) == {choice.name, "self"}
    return False


def can_draw(t: types.Type) -> bool:
    """Does `draw_value` take this type?"""
    if isinstance(t, types.Record | types.Tuple | types.Option):
        return all(map(can_draw, types.children(t)))
    return isinstance(t, types.Int | types.Sort) or types.card(t) <= MAX_UNIFORM


def draw_value(t: types.Type, rng: random.Random) -> Value:
    """A uniformly random value."""
    match t:
        case types.Int(int(low), int(high)):
            return rng.randint(low, high)
        case types.Sort(name):
            return Id(name, rng.randrange(types.card(t)))
        case types.Option(element):
            return draw_value(element, rng) if rng.randrange(types.card(t)) else None
        case types.Record() | types.Tuple():
            items = tuple(draw_value(x, rng) for x in types.children(t))
            return Rec(t.name, items) if isinstance(t, types.Record) else items
    return rng.choice(list(types.values(t)))


def draw_options(
    written: ir.Expr, domain: Iterable[Value], most: int, rng: random.Random
) -> Iterator[Value] | None:
    """`most` uniform draws from the domain of a `choose`, if it is known to have more values."""
    if isinstance(domain, range | tuple | list):
        size = domain.stop - domain.start if isinstance(domain, range) else len(domain)
        return (domain[rng.randrange(size)] for _ in range(most)) if size > most else None
    if isinstance(written, ir.Apply) and written.op == "all" and can_draw(t := written.attr):
        return (draw_value(t, rng) for _ in range(most)) if types.card(t) > most else None
    return None


def compares_with_state(guards: Iterable[ir.Expr], params: Set[str], changing: Set[str]) -> bool:
    """Is there a condition like `b > ballot`? A name of `let` may stand for variables too."""
    for e in guards:
        if isinstance(e, ir.Apply) and e.op in ("lt", "le", "gt", "ge"):
            names = free_names(e) - {"self"}
            if len(names) > 1 and (reads(e) & changing or names - params - {READS_STATE}):
                return True
        if compares_with_state(parts(e), params, changing):
            return True
    return False


def list_preconditions(body: tuple[ir.Stmt, ...]) -> Iterator[ir.Expr]:
    """The first conditions of a block that mention no parameter, such as `role == leader`.

    If one is false, no value needs to be tried. Only conditions like `p != self` may precede them,
    since any other could have an evaluation error.
    """
    for statement in body:
        if not isinstance(statement, ir.Require):
            return
        for e in conjuncts(statement.cond):
            if free_names(e) <= {"self", READS_STATE}:
                yield e
            elif not (isinstance(e, ir.Apply) and e.op == "ne" and all(map(find_name, e.args))):
                return


def list_guard_expressions(body: tuple[ir.Stmt, ...]) -> list[ir.Expr]:
    """The expressions of a block up to its last `require` or `choose`."""
    nested = list(statements(body))
    guards = [i for i, s in enumerate(nested) if isinstance(s, ir.Require | ir.Choose)]
    for i, s in enumerate(nested):  # all of a loop comes before the guard of its next round
        inside = list(statements(s.body)) if isinstance(s, ir.Loop) else []
        guards += [i + len(inside)] * any(isinstance(x, ir.Require) for x in inside)
    return [e for s in nested[: max(guards, default=-1) + 1] for e in expressions_of(s)]


def list_anchors(body: tuple[ir.Stmt, ...]) -> list[ir.Expr]:
    """Returns the anchors in the guards and `if` conditions of a block."""
    conditions = [s.cond for s in statements(body) if isinstance(s, ir.IfStmt)]
    expressions = [*list_guard_expressions(body), *conditions]
    return list(dict.fromkeys(chain.from_iterable(map(_list_known_parts, expressions))))


def _list_known_parts(e: ir.Expr) -> Iterator[ir.Expr]:
    """The largest parts of an expression that have a value before any parameter is drawn."""
    # Ranges and conditions are no anchors themselves, but their operands may be.
    is_range = isinstance(e, ir.Apply) and e.op in ("all", "range", "span")
    is_own = list(map(type, parts(e))) == [ir.Read, ir.Local]  # a node has `x[self]`, but no `x`
    is_condition = e.type == types.BOOL and not is_own
    if free_names(e) <= {"self", READS_STATE} and not (is_range or is_condition):
        yield e
    else:
        yield from chain.from_iterable(map(_list_known_parts, parts(e)))


class Drawer:
    """Proposes parameter values for one action.

    anchors: compiled as functions of the node's variables and identity.
    """

    def __init__(self, guards: Sequence[ir.Expr], anchors: Sequence[Callable[..., Value]]) -> None:
        self.anchors = anchors
        # Whether a guard relates two things, such as a parameter and the variables. Any second name
        # counts, as a local name may stand for variables, too.
        self.is_relative = any(len(free_names(e) - {"self"}) > 1 for e in guards)

    def list_candidates(
        self, t: types.Type, state: dict[str, Value], me: Value, rng: random.Random
    ) -> list[Value]:
        """Values of a type, in the order in which to try them."""
        known = list(islice(chain.from_iterable(map(_walk, self._read(state, me))), MAX_SCANNED))
        numbers = list(dict.fromkeys(x for x in known if type(x) is int))
        if len(numbers) > MAX_ANCHORS:
            numbers = [max(numbers), *rng.sample(numbers, MAX_ANCHORS - 1)]
        near = [n + offset for n in numbers for offset in NEIGHBOURS]
        derived = [n + sign * m for n in numbers for m in numbers for sign in (1, -1)]
        derived += [n + rng.randrange(MAX_TRIED) for n in numbers]
        derived += [rng.randrange(n) for n in numbers if n > 0 for _ in range(4)]  # positions
        far = [_draw(t, near + derived, rng) for _ in range(RANDOM_DRAWS)]
        # For another type, the near candidates are the anchors' own parts, and values that are
        # drawn with the help of the near numbers. The last line drops what is not of the type.
        if not isinstance(t, types.Int):
            near = known + [_draw(t, near, rng) for _ in range(MAX_TRIED)]
        groups = [near, derived, far] if self.is_relative else [far, near + derived]
        for group in groups:
            rng.shuffle(group)
        return [
            x for x in dict.fromkeys(chain(*groups)) if _has_shape(x, t) and types.is_member(x, t)
        ]

    def _read(self, state: dict[str, Value], me: Value) -> Iterator[Value]:
        for anchor in self.anchors:
            with suppress(EvaluationError):  # the guard may not get as far
                yield anchor(state, me)


def list_stored(t: types.Type, values: Iterable[Value]) -> list[Value]:
    """The parts of some values that are of a type, each once."""
    parts = chain.from_iterable(map(_walk, values))
    return list(dict.fromkeys(x for x in parts if _has_shape(x, t) and types.is_member(x, t)))


def _has_shape(v: Value, t: types.Type) -> bool:
    """Is a value of this type, apart from ranges and capacities?"""
    match t:
        case types.Option(element):
            return v is None or _has_shape(v, element)
        case types.Record() | types.Union():
            return isinstance(v, Rec) and v.name in (record.name for record in variants(t))
        case types.Tuple(items):
            return type(v) is tuple and len(v) == len(items) and all(map(_has_shape, v, items))
        case types.Seq(element) | types.Set(element) | types.BagOf(element):
            is_collection = type(v) is CLASSES[type(t)]
            return is_collection and all(_has_shape(x, element) for x in v)
        case types.MapOf(key, cell):
            is_whole = isinstance(v, Map) and len(v) == types.card(key)
            return is_whole and all(_has_shape(k, key) and _has_shape(v[k], cell) for k in v)
        case types.Sort(name):
            return isinstance(v, Id) and v.sort == name
        case types.Enum(_, members):
            return v in members
    return type(v) is CLASSES[type(t)]


def _walk(v: Value) -> Iterator[Value]:
    """A value and all its parts; of a sequence, the last ones first."""
    yield v
    inner: Iterable[Value] = ()
    if isinstance(v, Rec):
        inner = v.values
    elif isinstance(v, Map):
        inner = chain(v.values(), v)
    elif isinstance(v, tuple):
        inner = chain([len(v)], reversed(v))
    elif isinstance(v, frozenset | Bag):
        inner = sorted(v, key=repr)
    for part in inner:
        yield from _walk(part)


def _draw(t: types.Type, numbers: Sequence[int], rng: random.Random) -> Value:
    """A random value. Its numbers are limits of their ranges, among `numbers`, or any."""
    match t:
        case types.Int(int(low), int(high)):
            inside = [n for n in numbers if low <= n <= high]
            if inside and rng.random() < 0.4:
                return rng.choice(inside)
            small = max(low, min(0, high)) + rng.randrange(MAX_TRIED)
            special = rng.choice([low, high, min(small, high)])
            return special if rng.random() < 0.3 else rng.randint(low, high)
        case types.Sort(name):
            return Id(name, rng.randrange(types.card(t)))
        case types.Option(element):
            return None if rng.random() < 0.2 else _draw(element, numbers, rng)
        case types.Record(name, fields):
            return Rec(name, tuple(_draw(field, numbers, rng) for _, field in fields))
        case types.Union(variants):
            return _draw(rng.choice(variants), numbers, rng)
        case types.Tuple(items):
            return tuple(_draw(item, numbers, rng) for item in items)
        case types.MapOf(key, cell):
            keys = () if types.is_sparse(t) else types.values(key)  # an empty map is dropped
            return Map((k, _draw(cell, numbers, rng)) for k in keys)
        case types.Seq(element) | types.Set(element) | types.BagOf(element):
            most = rng.choice([MAX_ITEMS, min(types.card(element), MAX_TRIED)])
            drawn = [_draw(element, numbers, rng) for _ in range(rng.randint(0, most))]
            if isinstance(t, types.BagOf):
                return Bag(Counter(drawn))
            return tuple(drawn) if isinstance(t, types.Seq) else frozenset(drawn)
    return rng.choice(list(islice(types.values(t), MAX_TRIED)))
