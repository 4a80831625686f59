"""The states that a native search has stored, as the reference interpreter sees them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

import numpy as np

from spectrace.core.typed.capacities import has_capacities
from spectrace.core.typed.types import is_member

if TYPE_CHECKING:
    from spectrace.auditing.reference import Path
    from spectrace.core.semantics.interpreter import State
    from spectrace.core.semantics.meter import Meter
    from spectrace.engines.native.run import Exploration
    from spectrace.engines.native.searching.partition import Rows

UNITS_PER_ROW = 30  # the work of packing a state and looking it up
UNITS_PER_VARIABLE = 4  # likewise, for each variable


class StoredStates:
    """Collects the states that an audit reaches and looks them up together, as the stored ones may
    be on disk or elsewhere.
    """

    def __init__(self, exploration: Exploration, meter: Meter) -> None:
        assert exploration.search
        self._exploration = exploration
        self._search = exploration.search
        self._layout = exploration.compiled.layout
        self._meter = meter
        self._guessed = {name: t for name, t in self._layout.types.items() if has_capacities(t)}
        self._units = UNITS_PER_ROW + UNITS_PER_VARIABLE * len(self._layout.types)
        self._paths: dict[bytes, Path] = {}  # for each canonical row, the first path to it

    @property
    def recorded(self) -> int:
        """How many different rows represent the recorded states."""
        return len(self._paths)

    def record(self, path: Path) -> None:
        """Notes that the last state of a path must be represented.

        Raises Refuted if it cannot be.
        """
        self._meter.spend(self._units)
        forgetting = self._exploration.forgetting
        state = forgetting.light(path.state) if forgetting else path.state
        for name, t in self._guessed.items():
            if not is_member(state[name], t):
                raise path.refute(f"`{name}` exceeds the capacity with which the search ended")
        row = self._search.canonical(np.array(self._layout.pack(state), np.uint64))
        self._search.check_halt(True)
        self._paths.setdefault(row.tobytes(), path)

    def check_recorded(self) -> None:
        """Raises Refuted unless every recorded state is represented among the stored ones."""
        if not self._paths:
            return
        rows = np.frombuffer(b"".join(self._paths), np.uint64).reshape(len(self._paths), -1)
        for path, is_stored in zip(self._paths.values(), self._search.contains(rows), strict=True):
            if not is_stored:
                raise path.refute("a state is reachable that the search has not explored")

    def sample(self, count: int) -> Iterator[State]:
        """Up to `count` stored states, in an order that does not depend on how they were found."""
        return map(self._unpack, self._search.sample(count))

    def witnesses(self) -> Iterator[State]:
        """The states in which the search found `reachable` properties to be true."""
        assert self._exploration.outcome
        for state_id, _ in self._exploration.outcome.witnesses.values():
            yield self._unpack(self._exploration.last_row(state_id))

    def _unpack(self, row: Rows) -> State:
        self._meter.spend(self._units)
        return self._layout.unpack(row.tolist())
