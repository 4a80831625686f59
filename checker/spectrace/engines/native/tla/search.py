"""The search in memory over rows of ids, whose heap shares its memory."""

from __future__ import annotations

from typing import Any

import numpy as np

from spectrace.engines.native.kernels.heap import heap_fields as h
from spectrace.engines.native.searching.partition import Rows
from spectrace.engines.native.searching.search import MemorySearch
from spectrace.engines.native.searching.states import StateStore
from spectrace.engines.native.tla.machine import Machine
from spectrace.engines.profiles import ActionCounts


class TlaMemorySearch(MemorySearch):
    """Also halts when the heap is full. The `settings` are those of `MemorySearch`."""

    def __init__(self, machine: Machine, *settings: Any) -> None:
        super().__init__(*settings)
        self._machine = machine

    def _halt_reason(self) -> str | None:
        machine = self._machine
        if machine.fallback.error:
            return "interrupt"
        if machine.heap.words[h.FULL] or self.used_bytes + machine.used_bytes > self.memory:
            return super()._halt_reason() or "memory"
        return super()._halt_reason()

    def _choose_state(self, states: list[int]) -> int:
        """The first, as for TLC. Each thread reports only its first event of a kind."""
        return min(states)

    def path(self, state_id: int) -> Rows:
        """Follows the parents. The order of rows would not make the path unique, as ids vary."""
        return self.follow_parents(state_id)

    def count_steps(self) -> list[int]:
        """The steps of each action so far."""
        return list(self._sum_counters()[3:].tolist())


class ActionTally:
    """Counts the stored states by the action that their rows name. It reads each row once."""

    def __init__(self, machine: Machine) -> None:
        self._machine = machine
        self._read = 0  # rows
        self._distinct = np.zeros(1 + len(machine.model.actions), np.int64)

    def update(self, search: StateStore | None) -> ActionCounts:
        assert isinstance(search, TlaMemorySearch)
        actions = search.partition.rows()[self._read :, self._machine.layout.compared]
        self._distinct += np.bincount(actions.view(np.int64), minlength=len(self._distinct))
        self._read += len(actions)
        initial = self._machine.initial_generated or 0
        return ActionCounts(initial, tuple(search.count_steps()), (*self._distinct[1:].tolist(),))

    def finish(self, search: StateStore | None) -> ActionCounts:
        """Also removes the actions from all rows, since the audit compares whole rows."""
        assert search
        counts = self.update(search)
        for rows in search.states():
            rows[:, self._machine.layout.compared] = 0
        return counts
