"""Chooses small sizes at which a claim about all sizes can be tested.

The audit of `prove --unbounded` searches such instances for a counterexample to the proof. They
must satisfy the spec's assumptions, and keep its *switches*, the Boolean and enum parameters.

A *size* is the number of identities of a sort, or the value of a numeric parameter. Each has a list
of candidates: small values, and then those beside the numbers in its assumptions. So with
`assume len(Node) >= 5`, the list for `Node` begins with 5. A *rank* is a position in such a list.

Assumptions may also relate sizes, as `len(Node) > 3 * f` does. So `small_instances` starts from
equal ranks, and tries their neighbours until an instance can be bound. `vary_sizes` instead looks
for what only shows at larger sizes, such as just above a number in an action.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import islice

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.machine import search_breadth_first
from spectrace.core.interface.spec import (
    Binder,
    Instance,
    Model,
    NoInitialValue,
    TypeMismatch,
    Value,
    bind,
    ir,
    parts,
    render,
    types,
    used_sizes,
    walk_with_definitions,
)
from spectrace.proofs.smt.plan import LAST_CONNECTION
from spectrace.proofs.smt.unbounded.theories.defaults import tied_parameters

Sizes = dict[str, Value]
Ranks = tuple[int, ...]  # for each size, an index into its candidates

SORT_SIZES = (1, 2, 3, 4)
NUMBERS = (0, 1, 2, 3, -1)
MAX_SORT_SIZE = 16  # of those that a number in the spec suggests
MAX_NUMBER = 10_000  # likewise for a parameter
MAX_LARGER = 128  # the same two for the solver, which has a bit for each value
MAX_LARGER_SORT = 7
GROWTH = (1, 2, 3, 5, 100)  # what `vary_sizes` adds
LEVELS = 3  # how many instances come first in which all sizes grow together
MAX_TRIES = 200  # combinations of sizes in one search for a valid one


def small_instances(model: Model, given: Instance) -> Iterator[Instance]:
    """Instances of `model` with the switches and faults of `given` in which the assumptions hold.

    First come the smallest sizes, the second smallest and the third smallest, then those of
    `given`, then other combinations. Raises NoInitialValue, with a hint that names the sizes."""
    numbers = [name for name, param in model.params.items() if isinstance(param.type, types.Int)]
    candidates = {name: _candidates(given, name) for name in (*model.sorts, *numbers)}
    tried: list[Sizes] = []

    def bind_new(sizes: Sizes) -> Iterator[Instance]:
        if sizes not in tried:
            tried.append(sizes)
            yield from _bind_if_valid(model, given, sizes)

    def near(level: int) -> Iterator[Instance]:
        counts = [len(values) for values in candidates.values()]
        for ranks in islice(_nearest_first(level, counts), MAX_TRIES):
            chosen = zip(candidates.items(), ranks, strict=True)
            yield from bind_new({name: values[rank] for (name, values), rank in chosen})

    for level in range(LEVELS):
        yield from islice(near(level), 1)
    yield from bind_new({name: given.sizes[name] for name in candidates})
    yield from near(0)


def vary_sizes(given: Instance) -> Iterator[Instance]:
    """Yields instances with one size or all changed, for the proofs of TLA+ modules (tla/).

    A size is set to a number of the spec or just above it, is increased, or is set to 1.
    """
    model = given.model
    sizes = open_sizes(given)
    roots: list[ir.Node] = [statement for action in model.actions for statement in action.body]
    roots += [*(x.init for x in model.vars.values()), *(x.expr for x in model.properties)]
    named = {x.value for x in walk_with_definitions(model, *roots) if _is_number(x)}  # type: ignore[attr-defined]
    values = [n + step for n in sorted(named) if n >= SORT_SIZES[-1] for step in (0, 1)]
    ones = dict.fromkeys(sizes, 1)  # with these, a short search gets deep
    rows = [ones | {name: size + 1} for name, size in sizes.items()]
    rows += [{name: n} for n in values for name in sizes]
    for step in GROWTH:
        larger = {name: size + step for name, size in sizes.items()}
        rows += [{name: n} for name, n in larger.items()] + [larger]
    rows += [{name: 1} for name in sizes]
    for row in map(dict, dict.fromkeys(tuple(row.items()) for row in rows if row)):
        if all(n <= (MAX_SORT_SIZE if x in model.sorts else MAX_NUMBER) for x, n in row.items()):
            yield from _bind_if_valid(model, given, row)


def list_larger_instances(given: Instance, nodes: list[ir.Node]) -> Iterator[Instance]:
    """Yields instances beyond the given one, in which to look for a counterexample to induction.

    The parameters are raised together, since one often limits what another allows. They go to a
    number in `nodes` or just above it. An assumption may forbid that, so each also goes alone, as
    does each sort.
    """
    model = given.model
    tied = tied_parameters(model)
    sizes = {name: n for name, n in open_sizes(given).items() if name not in tied}
    params = {name: n for name, n in sizes.items() if name in model.params}
    named = {abs(x.value) for x in walk_with_definitions(model, *nodes) if _is_number(x)}  # type: ignore[attr-defined]
    values = sorted({n + step for n in (*named, max(NUMBERS)) for step in (0, 1)})
    levels = [n for n in values if max(NUMBERS) < n <= MAX_LARGER]
    rows = [{name: n + 1 for name, n in params.items()}]
    rows += [{name: max(n, level) for name, n in params.items()} for level in levels]
    rows += [{name: 2 * n for name, n in params.items()}, {x: n + 1 for x, n in sizes.items()}]
    rows += [{sort: sizes[sort] + 1} for sort in model.sorts if sort in sizes]
    rows += [rows[0] | {name: level} for level in levels for name in params]
    rows += [dict.fromkeys(model.sorts, n) for n in levels if n <= MAX_LARGER_SORT]
    free = {name: value for name, value in given.sizes.items() if name not in tied}
    tried = [free]
    for larger in (free | row for row in rows):
        if larger not in tried:
            tried.append(larger)
            with suppress(BindError, TypeMismatch, types.Infinite):
                yield bind(model, given.name, larger)


def open_sizes(instance: Instance) -> Sizes:
    """The sizes of sorts and the values of numeric parameters, without the switches."""
    params = instance.model.params
    return {
        name: value
        for name, value in instance.sizes.items()
        if name not in params or isinstance(params[name].type, types.Int)
    }


def format_sizes(sizes: Sizes) -> str:
    """`Node = 3, eager = false`"""
    shown = ", ".join(f"{name} = {render(value)}" for name, value in sizes.items())
    return shown.replace(f"{LAST_CONNECTION} = ", "connections 0..")


def name_sizes(error: NoInitialValue, model: Model, sizes: Sizes) -> None:
    """Adds to an error the sizes at which it occurs, since the user has not chosen them."""
    error.source = model.source
    if sizes:
        error.hint = f"this happens at {format_sizes(sizes)}; an `assume` can exclude such sizes"


def _bind_if_valid(model: Model, given: Instance, sizes: Sizes) -> Iterator[Instance]:
    try:
        instance = bind(model, given.name, {**given.sizes, **sizes})
    except NoInitialValue as error:
        name_sizes(error, model, sizes)
        raise
    except BindError, TypeMismatch, types.Infinite:
        return
    yield instance


def _candidates(given: Instance, name: str) -> list[int]:
    """Values for one size: small ones, then those next to the numbers that restrict it."""
    model = given.model
    assumptions = [a.expr for a in model.assumes if name in used_sizes(a.expr)]
    limits = {x.value for x in walk_with_definitions(model, *assumptions) if _is_number(x)}  # type: ignore[attr-defined]
    declared = model.params[name].type if name in model.params else types.Int(1, MAX_SORT_SIZE)
    assert isinstance(declared, types.Int)
    allowed = None
    if isinstance(declared.lo, int) and isinstance(declared.hi, int):
        allowed = range(declared.lo, declared.hi + 1)
        # This makes the three least values of the range candidates.
        limits.add(declared.lo + 1)
    small = NUMBERS if name in model.params else SORT_SIZES
    beside_limits = sorted({limit + step for limit in limits for step in (-1, 0, 1)}, key=abs)
    own = [expr for expr in assumptions if used_sizes(expr) == {name}]
    values = [
        value
        for value in (*small, *beside_limits)
        if (allowed is None or value in allowed) and _satisfies(given, name, value, own)
    ]
    return list(dict.fromkeys([*values, given.sizes[name]]))


def _is_number(node: ir.Node) -> bool:
    return isinstance(node, ir.Const) and type(node.value) is int


def _satisfies(given: Instance, name: str, value: int, assumptions: list[ir.Expr]) -> bool:
    binder = Binder(given.model, {**given.sizes, name: value})
    try:
        return all(binder.evaluate_constant(expr) for expr in assumptions)
    except BindError, TypeMismatch, types.Infinite:
        return False


def _nearest_first(level: int, counts: list[int]) -> Iterator[Ranks]:
    """All combinations of ranks below `counts`, by their distance from (level, level, …)."""

    def list_neighbours(ranks: Ranks) -> Iterator[Ranks]:
        for position, count in enumerate(counts):
            for rank in (ranks[position] + 1, ranks[position] - 1):
                if 0 <= rank < count:
                    yield (*ranks[:position], rank, *ranks[position + 1 :])

    start = tuple(min(level, count - 1) for count in counts)
    return search_breadth_first([start], list_neighbours)


def find_range_bounds(model: Model) -> set[str]:
    """The parameters in the bounds of the ranges that types and variables declare."""
    todo: list[object] = [*model.types.values(), *(var.type for var in model.vars.values())]
    todo += [message.payload for message in model.messages.values()]
    return find_parameters(todo)


def find_parameters(todo: list[object]) -> set[str]:
    names = set()
    for node in todo:
        if isinstance(node, types.Int):
            todo += [node.lo, node.hi]
        elif isinstance(node, types.Type):
            todo += types.children(node)
        elif isinstance(node, ir.Param):
            names.add(node.name)
        elif isinstance(node, ir.Expr):
            todo += parts(node)
    return names
