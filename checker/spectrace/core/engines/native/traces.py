"""Turns a path of the native search into a trace with actions and values, by replaying it.

The search keeps only *rows*, states packed into words, and with symmetry only one canonical row for
each orbit. Unpacking these would give no actions, and processes could swap names between steps.

So the reference interpreter computes the successors of each state, and the replay takes one that
packs to the next row (with symmetry: to that canonical form). Every trace is thus a behaviour of
the reference interpreter, whatever the machine code did.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import islice

import numpy as np
from numpy.typing import NDArray

from spectrace.core.engines.replay import (
    MAX_INITIAL,
    Disagreement,
    as_step,
    can_list_initial_values,
    format_state,
    outcomes,
)
from spectrace.core.engines.results import Step, Trace
from spectrace.core.spec.lower.packing import StateLayout
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.renaming import rename_identities
from spectrace.core.spec.typed.symmetry import display_names
from spectrace.core.spec.typed.types import has_sparse_map

Pack = Callable[[State], bytes]  # returns the row under which the search stores a state


def pack_row(layout: StateLayout, state: State) -> NDArray[np.uint64]:
    return np.array(layout.pack(state), np.uint64)


def unpack_row(layout: StateLayout, row: NDArray[np.uint64]) -> State:
    return layout.unpack(row.tolist())


def replay_rows(
    instance: Instance, layout: StateLayout, rows: Sequence[bytes], pack: Pack
) -> Trace:
    """The trace through these rows, the first of which is initial. Raises Disagreement."""
    start = _find_initial_state(instance, layout, rows[0], pack)
    state = start
    steps: list[Step] = []
    for row in rows[1:]:
        for action, outcome in outcomes(instance, state):
            if outcome.state is not None and pack(outcome.state) == row:
                steps.append(as_step(action, outcome))
                state = outcome.state
                break
        else:
            raise Disagreement(f"no action takes step {len(steps) + 1}, from {format_state(state)}")
    return Trace(start, tuple(steps))


def _find_initial_state(instance: Instance, layout: StateLayout, row: bytes, pack: Pack) -> State:
    """The first initial state that packs to this row.

    If enumerating the initial states would take too long, the row is unpacked instead.
    """
    candidates = initial_states(instance)
    # The interpreter holds a huge map as `Sparse`, which unpacking does not give. With one, the
    # initial states are enumerated without a limit.
    if not any(map(has_sparse_map, layout.types.values())):
        candidates = islice(candidates, MAX_INITIAL if can_list_initial_values(instance) else 0)
    for state in candidates:
        if pack(state) == row:
            return state
    state = unpack_row(layout, np.frombuffer(row, np.uint64))
    # The canonical form may have renamed the identity parameters.
    names = display_names(instance, state)
    return {name: rename_identities(value, names) for name, value in state.items()}
