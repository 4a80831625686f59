"""Gives an action of a cluster node a separate timer for each value of a parameter.

A node of `spectrace run` tries an action when its timer expires, and normally an action has one.
That cannot express a time-out for each member of a group, so the settings can say
`Evict = { after = "1s", per = "m" }`.

The timer of a value runs while the action is enabled for that value. So `Evict(m)` is taken one
second after the step that has made `m` a suspect, whatever happens to other members meanwhile.
A timer whose delay is computed follows the same rule, with or without `per`.
This module says which timers run and when they start; the simulator and real nodes keep the time.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from itertools import product

from spectrace.core.interface.spec import Value, types
from spectrace_impl.runtime.compiled import LocalAction, State
from spectrace_impl.runtime.drawing import list_stored
from spectrace_impl.runtime.protocol import Timer

MAX_LISTED = 1024  # of a larger type, only the values in the node's variables can have timers
Arguments = tuple[Value, ...]  # for the parameters in `Timer.per`


class ArgumentTimers:
    """The timers of one action at one node. `guards`: the variables that can enable the action."""

    def __init__(self, action: LocalAction, timer: Timer, guards: Iterable[str]) -> None:
        self.timer = timer
        self.types = [dict(action.params)[name] for name in timer.per]
        self.guards = sorted(guards)
        self.running: dict[Arguments, None] = {}  # a set in a repeatable order

    def update(self, state: State, is_enabled: Callable[[State], bool]) -> list[Arguments]:
        """Finds the arguments that enable the action in a state, and returns the new ones."""
        before = self.running
        columns = [self._list_values(t, state) for t in self.types]
        self.running = {
            arguments: None
            for arguments in before | dict.fromkeys(product(*columns))
            if is_enabled(dict(zip(self.timer.per, arguments)))
        }
        return [arguments for arguments in self.running if arguments not in before]

    def select(self, bound: Mapping[str, Value]) -> list[Arguments]:
        """The running timers that agree with the values which a step binds to the same names."""
        return [
            arguments
            for arguments in self.running
            if all(bound.get(name, x) == x for name, x in zip(self.timer.per, arguments))
        ]

    def _list_values(self, t: types.Type, state: State) -> Iterable[Value]:
        if types.card(t) <= MAX_LISTED:
            return types.values(t)
        return list_stored(t, [state[name] for name in self.guards])
