"""Finds capacities by a short search, for the solver, which cannot widen them while it runs."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING

from spectrace.core.typed.capacities import LOWER_PREFIX, Capacity
from spectrace.core.typed.types import Set, Type, card, children
from spectrace.engines.results import Limits

if TYPE_CHECKING:
    from spectrace.core.typed.instance import Instance
from spectrace.base.errors import UnsupportedError
from spectrace.sizing.exploring import explore_with
from spectrace.sizing.widening import Capacities, capacities_of, measure_usage, rebind

MAX_MASK_BITS = 4096  # up to this many possible elements, the solver encodes a set as one bit each


def _masks(t: Type) -> Iterator[Capacity]:
    """The capacities of the sets that can be bitmasks, and so need no capacity."""
    if isinstance(t, Set) and isinstance(t.cap, Capacity) and card(t.elem) <= MAX_MASK_BITS:
        yield t.cap
    for part in children(t):
        yield from _masks(part)


SIZING_LIMITS = Limits(max_states=20_000, time_limit=3.0)


def _shrink_capacities(instance: Instance, needed: Capacities) -> tuple[Instance, bool]:
    """Like `with_trial_capacities`, but starts from capacities just above `needed`. Values within a
    step may need more, so it searches again.
    """

    least = {name: needed.get(name, 0) for name in capacities_of(instance)}
    capacities = {
        name: min(n, 0) - 1 if name.startswith(LOWER_PREFIX) else max(n, 0) + 1
        for name, n in least.items()
    } | instance.depths
    with explore_with(
        rebind(instance, {**instance.model.capacities, **capacities}), SIZING_LIMITS, False
    ) as (
        exploration,
        result,
    ):
        return exploration.instance, result.stopped_by is None


def with_trial_capacities(instance: Instance) -> tuple[Instance, bool]:
    """The same instance with the capacities that a short search needs, for an engine that ranges
    over all values of a type. Also returns whether these capacities are known to suffice for all
    reachable states.
    """

    if masks := {
        capacity.name: MAX_MASK_BITS for v in instance.vars.values() for capacity in _masks(v.type)
    }:
        instance = rebind(instance, {**instance.model.capacities, **masks})
    if capacities_of(instance):
        with (
            suppress(UnsupportedError),
            explore_with(instance, SIZING_LIMITS, False) as (exploration, result),
        ):
            if result.stopped_by not in (None, "event"):
                return exploration.instance, False
            return _shrink_capacities(exploration.instance, measure_usage(exploration, result)[0])
        return instance, False
    return instance, True
