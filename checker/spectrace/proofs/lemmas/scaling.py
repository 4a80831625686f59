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
from spectrace.core.interface.spec import Instance, Model, bind, load_model, types
from spectrace.proofs.lemmas.quantities import list_literals
from spectrace.proofs.lemmas.sizes import MAGNITUDE, MAX_MAGNITUDE

MAX_GAP = 2  # between the small numbers
LARGE = 12  # a spec with a larger number is searched in a copy first

Copy = tuple[Instance, dict[int, int]]  # with the real number for each small one


def list_copies(given: Instance, needs_high_limits: bool) -> Iterator[Copy]:
    """Yields the specs to search, the quickest first.

    The real one comes last, unless there is a copy and its numbers are too large for the solver.

    needs_high_limits: whether small parameters would disable an action. Then a copy is made even
        if no number exceeds LARGE.
    """
    model = given.model
    numbers = list_literals(model) | _list_ends_of_ranges(model)
    large = sorted(number for number in numbers if number > MAGNITUDE)
    copies: list[Copy] = []
    if large and (needs_high_limits or large[-1] > LARGE):
        # The largest number that stays as it is. The images must be above it.
        taken = max([1, *numbers.difference(large)])
        for images in _keep_order(large, taken), _keep_ratios(large, taken):
            if max(images.values()) < min(large[-1], MAX_MAGNITUDE):
                copies += _replace_in(given, images)
    yield from copies
    if not copies or large[-1] <= MAX_MAGNITUDE:
        yield given, {}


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
        copy = replace(copy, instances=model.instances, quorums=model.quorums)
        yield bind(copy, given.name, given.sizes), {x: real for real, x in images.items()}


def _list_ends_of_ranges(model: Model) -> set[int]:
    declared = (*model.types.values(), *(var.type for var in model.vars.values()))
    ranges = [t for whole in declared for t in types.walk_type(whole) if isinstance(t, types.Int)]
    ends = (getattr(end, "value", end) for t in ranges for end in (t.lo, t.hi))
    return {abs(end) for end in ends if isinstance(end, int)}


def replace_numbers(text: str, images: Mapping[int, int]) -> str:
    return re.sub(r"\b\d+\b", lambda digits: str(images.get(int(digits[0]), digits[0])), text)
