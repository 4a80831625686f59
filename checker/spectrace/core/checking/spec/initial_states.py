"""Draws random initial states of a `.spec` instance, as the starts of random walks.

Only states within the instance's *bound*, its constraint on states, are drawn. If there are few
initial states, they are listed and chosen from. Otherwise each is built from random choices.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import islice
from random import Random

from spectrace.core.models.machine import State
from spectrace.core.models.spec.machine import SpecMachine
from spectrace.core.spec.typed.instance import Instance

MAX_LISTED = 10_000  # with more initial states, each is built from random choices
SAMPLE_SIZE = 1_000


def sample_initial(instance: Instance, seed: int) -> list[State]:
    """Returns a sample of the initial states, for machine code that cannot list them all."""
    return list(islice(draw_initial(SpecMachine(instance), Random(seed)), SAMPLE_SIZE))


def draw_initial(machine: SpecMachine, random: Random) -> Iterator[State]:
    """Yields random initial states within the bound forever, or nothing if there is none."""
    is_within = partial(machine.is_within_bound, None)
    states = list(islice(machine.initial_states(), MAX_LISTED + 1))
    # Without a state within the bound, this loop would never yield or end.
    if len(states) > MAX_LISTED and any(map(is_within, machine.initial_states())):
        while True:
            yield from filter(is_within, machine.initial_states(random))
    states = list(filter(is_within, states))
    while states:
        yield random.choice(states)
