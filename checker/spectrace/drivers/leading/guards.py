"""Lists the actions and faults of the spec that are enabled in the last observed state.

The guards of a process are evaluated only if they would read a new value. At a follower,
`role == leader and len(log) < 9` reads nothing but its own `role`, so one result serves all states
in which that process follows. At a leader, one serves all logs of the same length.
"""

from __future__ import annotations

from collections.abc import Hashable
from functools import cache
from operator import is_

from spectrace.core.interface.machine import State, Value
from spectrace.drivers.graph import InputGraph, describe_call
from spectrace.drivers.leading.events import Event, MessageFault, Process
from spectrace.drivers.leading.monitor import MAX_CACHED, Monitor
from spectrace.drivers.models.machine import Label
from spectrace.drivers.models.observed import Enabled

FAULT_TEXTS = {"crash": "crashes and restarts", "stop": "stops for good"}

# The variables that some evaluation has read → their values → its result.
Results = dict[tuple[str, ...], dict[Hashable, list[Event]]]


class Guards:
    """Serves all behaviours of a run. `positions` are those of the steps that the driver takes."""

    def __init__(self, graph: InputGraph, monitor: Monitor) -> None:
        self._spec = graph.spec
        self._methods = methods = graph.methods
        self._monitor = monitor
        called = {n: x for n, x in enumerate(graph.spec.signatures) if methods.is_called(x)}
        self.positions = list(called)
        self._faults = [n for n in called if called[n].kind in ("loss", "duplication")]
        self._timers = [n for n in called if called[n] in methods.late_timers]
        self._actions = [n for n in called if n not in self._faults + self._timers]
        self._list_reads = cache(monitor.base.list_guard_reads)
        self._split_guards = cache(monitor.base.split_guards)
        self._results: dict[Hashable, list[Results]] = {}  # for each process of an action
        self._latest: dict[Hashable, tuple[list[Value], list[Event]]] = {}
        self._events: dict[Hashable, Event] = {}

    def list_actions(self) -> list[Event]:
        return [x for position in self._actions for x in self.list_enabled(position)]

    def list_late_timers(self) -> list[Event]:
        return [x for position in self._timers for x in self.list_enabled(position)]

    def list_message_faults(self) -> list[MessageFault]:
        """Those with some budget left. They are named like "loss" or "loss of Vote"."""
        spec = self._spec
        return [
            MessageFault(spec.signatures[n], n, spec.machine.actions[n].name.partition(" of ")[2])
            for n in filter(self.list_enabled, self._faults)
        ]

    def list_enabled(self, position: int) -> list[Event]:
        state = self._monitor.state
        key = self._monitor.model, self._monitor.shown, position
        values = list(map(state.get, self._list_reads(position)))
        if (latest := self._latest.get(key)) and all(map(is_, values, latest[0])):
            return latest[1]
        identities, own = self._split_guards(position)
        if key not in self._results:
            self._results[key] = [{} for _ in identities]
        events = []
        for me, results in zip(identities, self._results[key]):
            for names, known in results.items():
                found = known.get(read_as(me, names, own, state))
                if found is not None:
                    break
            else:
                found, names = self._evaluate(position, me)
                known = results.setdefault(names, {})
                if len(known) > MAX_CACHED:
                    known.clear()
                known[read_as(me, names, own, state)] = found
            events += found
        self._latest[key] = values, events
        return events

    def _evaluate(self, position: int, me: Value) -> tuple[list[Event], tuple[str, ...]]:
        """The events of one process, and the observed variables on which they depend."""
        monitor = self._monitor
        state = {n: monitor.state[n] for n in self._list_reads(position) if n in monitor.shown}
        choices = self._methods.list_dictated(self._spec.signatures[position])
        used: set[str] = set()
        events: dict[Event, None] = {}
        for enabled in monitor.model.list_enabled(position, state, choices, me, used):
            arguments = ((name, x.value) for name, x in enabled.arguments.items())
            key = position, enabled.unobserved, *arguments
            if key not in self._events:
                if len(self._events) > MAX_CACHED:
                    self._events.clear()
                self._events[key] = self._make_event(position, enabled, choices)
            events[self._events[key]] = None
        return list(events), tuple(filter(used.__contains__, state))

    def _make_event(self, position: int, enabled: Enabled, choices: tuple[str, ...]) -> Event:
        signature = self._spec.signatures[position]
        values, unobserved = enabled
        own = values.get("self") if signature.process else None
        actor = own.shape.to_plain(own.value) if own else signature.process
        label = Label(-1, signature, values, actor)
        given = *self._methods.list_given(signature), *choices
        text = describe_call(label, [name for name in given if name in values])
        key = signature, text
        if signature.kind in FAULT_TEXTS and not choices:
            text = f"{Process(signature.process, actor)} {FAULT_TEXTS[signature.kind]}"
        elif type(actor) is int:
            text = f"{signature.process} {text}"
        return Event(
            label, choices, text, signature, key=key, position=position, unobserved=unobserved
        )


def read_as(me: Value, names: tuple[str, ...], own: dict[str, bool], state: State) -> Hashable:
    """What the guards of a process can see of these variables. `own` is from `split_guards`."""
    values = []
    for name in names:
        value = state[name]
        if name in own:
            value = len(value[me]) if own[name] else value[me]
        values.append(value)
    return tuple(values)
