"""The parts of a state that a search may drop, as computed by engines/reduction.

`Reduction.light` is the reference implementation. A kernel of the native engine does the same to
packed rows.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.typed.values import Rec, Value

Local = tuple[Value, ...]  # the values of a process's variables


@dataclass(frozen=True)
class ProcessReduction:
    """The reduction for one process."""

    variables: tuple[str, ...]
    me: Value
    """Its identity; None for a single process."""
    states: dict[Local, tuple[Local, frozenset[Rec]]]
    """For each local state, its representative and the messages that it can still use."""


@dataclass(frozen=True)
class Reduction:
    """Maps each state to a representative with the same future."""

    processes: tuple[ProcessReduction, ...]
    kinds: frozenset[str]
    """The types of messages that are removed when no process can use them."""
    exact: bool
    """Are stuttering steps preserved? Only then is a state without steps certainly a deadlock."""
    networks: frozenset[str]
    """The variables with messages of these kinds."""

    def light(self, state: dict[str, Value]) -> dict[str, Value]:
        """The representative of a state."""
        reduced = dict(state)
        useful = set[Rec]()
        all_known = True
        for process in self.processes:
            me = process.me
            local = tuple(state[v] if me is None else state[v][me] for v in process.variables)
            if local not in process.states:
                all_known = False
                continue
            representative, usable = process.states[local]
            useful |= usable
            for v, value in zip(process.variables, representative, strict=True):
                reduced[v] = value if me is None else reduced[v].set(me, value)
        if all_known:
            for v in self.networks & state.keys():
                kept = (m for m in state[v] if m.name not in self.kinds or m in useful)
                reduced[v] = frozenset(kept)
        return reduced
