"""Fits a trace of the checker, which knows no time, to the timers that the user has stated.

A timer gives its action an earliest time, and a deadline while the action is enabled. With
`Renew = "100ms"` and `Expire = "1s"`, a trace cannot take `Expire` and put off `Renew` all along.
These are bounds on the differences between the times of steps, so Bellman-Ford tells whether any
times satisfy them (Dechter et al., *Temporal constraint networks*, 1991).

A step that would miss its deadline is taken first, and the trace goes on with those of its steps
that are still possible. If it then no longer fails, the timers rule it out.

The steps that come first may go round in a circle, as `Ping` and `Pong` do while a slow timer runs.
If the circle restarts that timer, it never expires. Otherwise one round stands for any number.
"""

from __future__ import annotations

import math
from collections.abc import Hashable, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import chain
from typing import NamedTuple

from spectrace.core.interface.search import Step, Trace, as_step, outcomes
from spectrace.core.interface.spec import CUT_FLAGS, EvaluationError, Instance, State, Value, types
from spectrace_impl.requests.pending import name_values
from spectrace_impl.runtime.compiled import MAX_COMBINATIONS
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.protocol import NEVER, Delay, Timer
from spectrace_impl.runtime.simulation.faults import FaultRates
from spectrace_impl.runtime.simulation.traces import has_fault, list_alike

MAX_DELAYS = 10  # a timely message takes at most so many times the mean
MAX_ADDED = 150  # steps


class Gap(NamedTuple):
    """The least time from one step to another. A deadline points backwards, and is negative."""

    first: int
    second: int
    seconds: float
    deadline_of: Hashable = None  # a timer or a message


class Timing(NamedTuple):
    """What the user has said about time."""

    plan: ClusterPlan
    duration: float
    max_delay: float | None  # of a message; None if it may take any time
    drift: float

    @classmethod
    def of(cls, plan: ClusterPlan, faults: FaultRates, duration: float) -> Timing:
        """Time-outs assume a timely network, unless there is a sign of another."""
        may_lag = faults.loss or faults.partition or plan.topology.rules or plan.protocol.detector
        is_timely = plan.protocol.states_times(duration) and not may_lag
        return cls(plan, duration, MAX_DELAYS * faults.delay if is_timely else None, faults.drift)

    def list_switched_off(self) -> list[str]:
        """The actions whose timers never expire."""
        protocol = self.plan.protocol
        names = (name for x in self.plan.nodes.processes.values() for name in x.spontaneous)
        timers = {name: protocol.timer(name) for name in filter(protocol.is_timed, names)}
        return [name for name, x in timers.items() if x.is_stated and x.low >= NEVER]


class Schedule:
    """The times of the steps of one trace."""

    def __init__(self, timing: Timing, instance: Instance) -> None:
        self.plan = timing.plan
        self.instance = instance
        self._drift = timing.drift
        self._max_delay = timing.max_delay
        self._switched_off = timing.list_switched_off()
        self.delayed: set[str] = set()  # the actions whose steps have had to wait for others
        self._initial: State = {}
        self._state: State = {}
        self._steps: list[Step] = []
        self._gaps: list[Gap] = []
        self._outcomes: list[Step] = []  # of the current state
        self._enabled: dict[Hashable, int] = {}  # a timer or a message → since which step
        self._added = 0

    def fit(self, trace: Trace) -> Trace | None:
        """Returns a trace that keeps all timers; None if it gives up, which rules nothing out."""
        protocol = self.plan.protocol
        if not any(timer.is_stated for timer in (protocol.default, *protocol.timers.values())):
            return trace
        if has_fault(trace):
            self._max_delay = None  # a fault delays messages too
        self._state = self._initial = trace.initial
        todo = list(trace.steps)
        while todo:
            self._take_first(todo)
        if self._added > MAX_ADDED:
            return None
        return trace if tuple(self._steps) == trace.steps else self._rebuild(trace)

    def _take_first(self, todo: list[Step]) -> None:
        """Removes the first step, and takes it after those that cannot wait, if it still can."""
        waits: dict[Hashable, int] = {}  # a state in which it has had to wait → the steps by then
        begin = -1  # the steps before a circle
        while self._added <= MAX_ADDED and (step := self._repeat(todo[0])):
            # Beside a circle, a deadline that it does not renew comes first.
            due = sorted(self._list_due(todo), key=lambda x: x[1] > begin)
            if not (overdue := self._add(step, due)):
                if step.action == todo[0].action:
                    break
                continue  # it was a message ahead in the channel
            self.delayed.add(step.action)
            begin = waits.setdefault(self._summarise_state(), len(self._steps))
            if begin == len(self._steps):
                begin = -1
            else:
                timer = self._get_timer(step)
                if timer and self._find_start(step, timer) > begin:
                    break
                if self._let_time_pass(begin, due):
                    continue
            own = (x for x in todo[1:] if self._identify(x) == self._identify(overdue))
            if (later := next(own, None)) and self._repeat(later):
                overdue = todo.pop(todo.index(later, 1))
            self._added += 1
            todo.insert(0, overdue)
            self._take_first(todo)
        del todo[0]

    def _summarise_state(self) -> Hashable:
        """Messages that may take any time, and are in the way of no other, make no difference."""
        may_pile_up = self._max_delay is None and self.instance.network == "bag"
        networks = {x.var for x in self.instance.messages.values() if may_pile_up}
        return frozenset(x for x in self._state.items() if x[0] not in networks)

    def _let_time_pass(self, begin: int, due: list[tuple[Step, int, float]]) -> bool:
        """Lifts the deadlines at the start of a circle that each round renews. Were there any?"""
        running = {self._identify(step) for step, since, _ in due if since <= begin}
        count = len(self._gaps)
        self._gaps = [
            x for x in self._gaps if x.deadline_of in running or not x.second <= begin < x.first
        ]
        return len(self._gaps) < count

    def _rebuild(self, old: Trace) -> Trace:
        new = Trace(old.initial, tuple(self._steps))
        if old.loop is None:
            return new
        return replace(
            new, loop=len(new) if old.loop == len(old) else new.states.index(new.states[-1])
        )

    def _repeat(self, step: Step) -> Step | None:
        """Added steps may have changed the contents of a message, or put another ahead of it."""
        if step.action in self._switched_off:
            return None
        alike = list_alike(self.instance, self._state, step)
        steps = [as_step(a, replace(x, state=x.state or self._state)) for a, x in alike]
        if not steps and step.received:
            steps = [
                x
                for x in self._list_outcomes()
                if x.received and self._find_route(x) == self._find_route(step)
                if x.action == step.action or self.instance.has_channels
            ]
        return step if step in steps else next(iter(steps), None)

    def _find_route(self, step: Step) -> Hashable:
        assert step.received
        declared = self.instance.messages[step.received.name]
        contents = len(declared.payload.fields) - declared.has_connection
        return _find_node(step), step.received.values[contents:]

    def _list_outcomes(self) -> list[Step]:
        self._outcomes = self._outcomes or [
            as_step(action, x)
            for action, x in outcomes(self.instance, self._state)
            # Nodes have no bound.
            if x.state and x.state != self._state and not any(map(x.state.get, CUT_FLAGS))
        ]
        return self._outcomes

    def _get_timer(self, step: Step) -> Timer | None:
        protocol = self.plan.protocol
        timer = protocol.timer(step.action)
        is_timed = step.kind == "action" and not protocol.needs_client(step.action)
        return timer if is_timed and timer.is_stated else None

    def _identify_timer(self, step: Step) -> Hashable:
        per = self.plan.protocol.timer(step.action).per
        return _find_node(step), step.received or step.action, *map(step.chosen.get, per)

    def _identify(self, step: Step) -> Hashable:
        """What has a deadline. With `each`, one timer gives one to all values of the parameters."""
        timer = self._get_timer(step)
        if not (timer and timer.each):
            return self._identify_timer(step)
        params = self.plan.nodes.processes[str(step.process)].spontaneous[step.action].params
        tries_all = math.prod(types.card(t) for _, t in params) <= MAX_COMBINATIONS
        values = [step.chosen.get(name) for name, _ in params if tries_all]
        return self._identify_timer(step), *values

    def _list_due(self, todo: list[Step]) -> list[tuple[Step, int, float]]:
        """Returns the steps with a deadline, each with the step and the seconds that give it."""
        enabled = {self._identify(step): step for step in self._list_outcomes()}
        keys = *enabled, *map(self._identify_timer, enabled.values())
        self._enabled = {key: self._enabled.get(key, len(self._steps)) for key in keys}
        awaited = enabled if self.plan.reliable else set(map(self._identify, todo))  # or lost
        next_kinds = {_find_node(step): step.kind for step in reversed(todo)}
        due = []
        for key, step in enabled.items():
            if next_kinds.get(_find_node(step)) in ("crash", "stop"):  # it may be down already
                continue
            timer = self._get_timer(step)
            if step.received and self._max_delay is not None and key in awaited:
                due.append((step, self._enabled[key], self._max_delay))
            elif timer and not (timer.unless or timer.choose or timer.given):  # these may skip it
                since = max(self._enabled[key], self._find_start(step, timer))
                due.append((step, since, 0 if timer.eager else self._find_delay(step, timer).high))
        return sorted(due, key=lambda x: x[2])

    def _find_delay(self, step: Step, timer: Timer) -> Delay:
        """The bounds of the running timer of a step. A computed one got them when it started."""
        low, high = timer.low, timer.high
        if timer.computed:
            own = self._read_own(step, self._find_start(step, timer))
            with suppress(EvaluationError):  # a node reports it
                low = high = timer.computed(own, step.chosen.get("self"))
        return Delay(low * (1 - self._drift), high * (1 + self._drift))

    def _read_own(self, step: Step, taken: int) -> dict[str, Value]:
        """The variables of the node that takes a step, after so many steps."""
        state = self._steps[taken - 1].state if taken else self._initial
        process, me = _find_node(step)
        variables = [x for x in self.instance.vars.values() if x.process == process]
        return {x.name: state[x.name][me] if x.keyed else state[x.name] for x in variables}

    def _find_start(self, step: Step, timer: Timer) -> int:
        """The number of the step that has last started the timer of this one."""
        key, node = self._identify_timer(step), _find_node(step)
        first = self._enabled.get(key, 0) if timer.per or timer.waits_until_enabled else 0
        is_once = not (timer.each or timer.given or timer.choose)  # at each expiry
        for number in range(len(self._steps), first, -1):
            other = self._steps[number - 1]
            may_start = other.kind == "crash" or other.action in (step.action, *timer.resets)
            if may_start and _find_node(other) == node:
                has_fired = is_once and self._identify_timer(other) == key
                if has_fired or other.kind == "crash" or self._resets(number, step, timer):
                    return number
        return first

    def _resets(self, number: int, step: Step, timer: Timer) -> bool:
        """Does the step with this number, of the same node, restart the timer of a step?"""
        other = self._steps[number - 1]
        before, after = (self._read_own(other, n) for n in (number - 1, number))
        bind = partial(self._name_values, other)
        if not timer.is_reset_by(other.action, before, after, step.chosen.get("self"), bind):
            return False
        bound = bind() if timer.per else {}
        return all(bound[x] == step.chosen[x] for x in bound.keys() & timer.per)

    def _name_values(self, step: Step) -> Mapping[str, Value]:
        action = next(
            x for x in self.instance.actions if (x.name, x.process) == (step.action, step.process)
        )
        values = step.received.values if step.received else ()
        return name_values(action, (), (values, values[-1] if values else None), step.choices)

    def _add(self, step: Step, due: list[tuple[Step, int, float]]) -> Step | None:
        """Appends a step, unless another one has to come first. Returns that."""
        number = len(self._steps) + 1
        gaps = [*self._gaps, Gap(number - 1, number, 0.0)]
        timer = self._get_timer(step)
        if timer and not timer.eager:
            start = self._find_start(step, timer)
            gaps.append(Gap(start, number, self._find_delay(step, timer).low))
        times = [0.0] * (number + 1)
        _postpone(times, gaps, math.inf)
        for other, since, seconds in due:
            gaps.append(Gap(number, since, -seconds, self._identify(other)))
            if not _postpone(times, gaps, times[number]):
                return other
        self._gaps = gaps
        self._state = step.state
        self._outcomes = []
        self._steps.append(step)
        for key in self._identify(step), self._identify_timer(step):
            self._enabled.pop(key, None)
        return None


def _find_node(step: Step) -> tuple[str | None, Value]:
    return step.process, step.chosen.get("self")


def _postpone(times: list[float], gaps: list[Gap], latest: float) -> bool:
    """Raises the times until they keep the gaps. Returns False if the start or the end has to move.

    All gaps but the last, a deadline of the last step, have a solution. So any contradiction is a
    cycle through that step.
    """
    while not times[0] and times[-1] <= latest:
        before = list(times)
        for first, second, seconds, _ in chain(gaps, reversed(gaps)):  # deadlines go backwards
            if times[second] < times[first] + seconds - 1e-9:
                times[second] = times[first] + seconds
        if times == before:
            return True
    return False
