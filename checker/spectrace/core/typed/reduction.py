"""The parts of a state that a search may drop (computed by checker/reduction, used by the engines).

`Forgetting.light` is the reference implementation; engines/native/kernels/forget.py does the same
to packed rows.
"""

from __future__ import annotations

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.typed.values import Rec, Value

Local = tuple[Value, ...]  # the values of a process's variables


@dataclass(frozen=True)
class ProcessReduction:
    """The reduction for one process.  `me`: its identity, None for a single process.  `states` maps
    each local state to its representative and the messages that the process can still use.
    """

    variables: tuple[str, ...]
    me: Value
    states: dict[Local, tuple[Local, frozenset[Rec]]]


@dataclass(frozen=True)
class Reduction:
    """`kinds`: the types of messages that are removed when no process can use them.  `exact`: the
    reduction also preserves stuttering steps; only then is a state without steps certainly a
    deadlock.
    """

    processes: tuple[ProcessReduction, ...]
    kinds: frozenset[str]
    exact: bool
    networks: frozenset[str]  # the variables with messages of these kinds

    def light(self, state: dict[str, Value]) -> dict[str, Value]:
        """The representative of a state."""
        found = dict(state)
        useful = set[Rec]()
        all_known = True
        for p in self.processes:
            local = tuple(state[v] if p.me is None else state[v][p.me] for v in p.variables)
            known = p.states.get(local)
            if known is None:
                all_known = False
                continue
            useful |= known[1]
            for v, x in zip(p.variables, known[0], strict=True):
                found[v] = x if p.me is None else found[v].set(p.me, x)
        for var, x in state.items() if all_known else ():
            if var in self.networks:
                found[var] = frozenset(m for m in x if m.name not in self.kinds or m in useful)
        return found
