"""Replaces the large numbers of a spec by small ones, for the search for lemmas only.

The search lists all values of a number, so it cannot handle a counter that begins at 1000. What it
finds in the copy is given the real numbers again, and is then proved of the real spec.

Two copies are tried. One keeps the order of the numbers, and the other also their ratios. If the
spec has 1, 400, 600 and 1000, the first has 1, 3, 5 and 7, and the second 1, 2, 3 and 5.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import accumulate, pairwise
from math import gcd

from spectrace.core.interface.errors import BindError, SpecErrors
from spectrace.core.interface.spec import (
    Instance,
    Model,
    bind,
    ir,
    load_model,
    statements,
    types,
    walk_with_definitions,
    without_assignments,
)
from spectrace.proofs.lemmas.sizes import MAGNITUDE, MAX_MAGNITUDE, SizeChooser, list_literals
from spectrace.proofs.loop_steps import cut_like

MAX_GAP = 2  # between the small numbers, so that one value lies strictly between two
LARGE = 12  # walks seldom count further, so a spec with a larger number is searched in a copy first

Copy = tuple[Instance, dict[int, int]]  # with the real number for each small one


def list_copies(given: Instance) -> Iterator[Copy]:
    """Yields the specs to search, the quickest first.

    The real one comes last, unless there is a copy and its numbers are too large for the solver.
    """
    model = given.model
    numbers = list_literals(model) | _list_ends_of_ranges(model)
    large = sorted(number for number in numbers if number > MAGNITUDE)
    copies: list[Copy] = []
    if large and large[-1] > LARGE:
        # The largest number that stays as it is. The images must be above it.
        taken = max([1, *numbers.difference(large)])
        for images in _keep_order(large, taken), _keep_ratios(large, taken):
            if max(images.values()) < min(large[-1], MAX_MAGNITUDE):
                copies += _replace_in(given, images)
    if not copies or large[-1] <= MAX_MAGNITUDE:
        copies.append((given, {}))
    first, real_numbers = copies[0]
    if SizeChooser(first).wide and (smaller := _drop_history(first)) is not first:
        yield smaller, real_numbers
    yield from copies


def _drop_history(given: Instance) -> Instance:
    """Returns the instance without the variables that only record history, or else unchanged."""
    model = given.model
    decl = model.instances.get(given.name)
    steps = [step for action in model.actions for step in statements(action.body)]
    # A variable is used if a root reads it. The roots are all that can affect a verdict directly,
    # and then the assignments to used variables.
    roots: list[ir.Node | None] = [*model.properties, *model.defs.values(), model.terminal]
    # An assignment is no root yet. Of an `if` or a loop, which may contain assignments, only the
    # condition or the domain is one.
    roots += [x for x in steps if not isinstance(x, ir.Assign | ir.IfStmt | ir.For)]
    roots += [getattr(x, part, None) for x in steps for part in ("cond", "domain")]
    roots += [decl.bound, decl.steps] if decl else []
    used: set[str] = set()
    while roots:
        nodes = walk_with_definitions(model, *filter(None, roots))
        new = {node.var for node in nodes if isinstance(node, ir.Read)} - used
        used |= new
        roots = [x for x in steps if isinstance(x, ir.Assign) and x.var in new]
        roots += [model.vars[name].init for name in new]
    unused = model.vars.keys() - used
    if not unused or model.processes or model.temporal or model.refinements or model.scenarios:
        return given
    kept = {name: var for name, var in model.vars.items() if name in used}
    actions = tuple(replace(x, body=without_assignments(x.body, unused)) for x in model.actions)
    return bind(replace(model, vars=kept, actions=actions), given.name, given.sizes)


def _keep_order(large: list[int], taken: int) -> dict[int, int]:
    """Maps the numbers to small ones above `taken`, keeping their order and their neighbours."""
    gaps = (min(number - last, MAX_GAP) for last, number in pairwise([taken, *large]))
    return {number: taken + total for number, total in zip(large, accumulate(gaps), strict=True)}


def _keep_ratios(large: list[int], taken: int) -> dict[int, int]:
    """Maps the numbers to small ones above `taken` with the same sums, as in 600 + 400 == 1000."""
    unit = gcd(*large)
    factor = taken // (large[0] // unit) + 1
    return {number: number // unit * factor for number in large}


def _replace_in(given: Instance, images: dict[int, int]) -> Iterator[Copy]:
    """Yields the copy, if it is valid."""
    model = given.model
    with suppress(SpecErrors, BindError):
        copy = load_model(replace(model.source, text=replace_numbers(model.source.text, images)))
        copy = replace(cut_like(model, copy), instances=model.instances, quorums=model.quorums)
        yield bind(copy, given.name, given.sizes), {x: real for real, x in images.items()}


def _list_ends_of_ranges(model: Model) -> set[int]:
    declared = (*model.types.values(), *(var.type for var in model.vars.values()))
    ranges = [t for whole in declared for t in types.walk_type(whole) if isinstance(t, types.Int)]
    ends = (getattr(end, "value", end) for t in ranges for end in (t.lo, t.hi))
    return {abs(end) for end in ends if isinstance(end, int)}


def replace_numbers(text: str, images: Mapping[int, int]) -> str:
    return re.sub(r"\b\d+\b", lambda digits: str(images.get(int(digits[0]), digits[0])), text)
