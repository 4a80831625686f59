"""Plays one behaviour in which the code leads. These events are offered before each step:

- the driver's actions and the instance's faults, where no guard is false in the observed state;
- the delivery of the messages that the code has sent;
- the passing of time up to the next timer of the event loop;
- the requests of clients, whose history is checked at the end.

A stopped process gets none of them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator, Mapping
from contextlib import nullcontext, suppress
from dataclasses import dataclass, field, replace
from functools import cache, lru_cache
from typing import Any, NamedTuple

from spectrace.core.interface.machine import BUDGETED_FAULTS, OpenCalls, State, show_plain
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.driver import Input, Reply
from spectrace.drivers.errors import DriverError, Mismatch, NothingWaits, WrongHistory
from spectrace.drivers.graph import TURN, AbstractInput, InputGraph, Plan, describe_call
from spectrace.drivers.leading.events import Envelope, Event, Offer, Process
from spectrace.drivers.leading.monitor import Monitor
from spectrace.drivers.leading.network import SimulatedNetwork
from spectrace.drivers.methods import TIMERS
from spectrace.drivers.models.machine import Label, Signature
from spectrace.drivers.models.observed import Enabled, ObservedModel
from spectrace.drivers.models.requests import has_values
from spectrace.drivers.player import Behaviour, Chooser, Player, Run, check_observation, make_input
from spectrace.drivers.tracking import SpecSideError, call_spec
from spectrace.drivers.values import snapshot

MAX_OPEN_CALLS = 3  # at one node; each multiplies the orders that a history may have
PATIENCE = 40  # the steps after which a call no longer counts as open for that
TIME = Signature("action", "timer")
TIMER = Event(Label(-1, TIME, {}), (), "the next timer fires", TIME, key=TIME)
FAULT_TEXTS = {"crash": "crashes and restarts", "stop": "stops for good"}


class Effects(NamedTuple):
    """Who has taken a step, and what the code has sent and replied in it."""

    process: Process | None
    sent: list[Envelope]
    replies: list[str]


@dataclass(eq=False)
class SimulatedBehaviour(Behaviour):
    """`effects` and `states` begin with those of `setup`. A step that raises has no state."""

    effects: list[Effects] = field(default_factory=list)
    states: list[State] = field(default_factory=list)
    model: ObservedModel | None = None


class SimulationPlayer(Player):
    """Plays the behaviours of one driver, and counts their events by kind in `counts`."""

    def __init__(self, graph: InputGraph, runtime: Runtime, fixtures: Mapping[str, Any]) -> None:
        super().__init__(graph, runtime, fixtures)
        self.refusals = None
        self.monitor = Monitor(self.observer, graph.methods.driver.skip)
        self.counts = Counter[Signature]()
        self.handlers = graph.methods.list_handlers()
        self.used_handlers: set[str | None] = set()
        self.undelivered: set[str] = set()
        self.has_held_time = False
        self.positions = [
            n for n, s in enumerate(graph.spec.signatures) if graph.methods.is_called(s)
        ]
        self.requests = [
            Event(x.label, (), x.text, x.signature, key=x) for x in graph.calls.values()
        ]
        self._events: dict[Hashable, Event] = {}
        self._list_reads = cache(self.monitor.base.list_guard_reads)
        self._list_cached = lru_cache(maxsize=20_000)(self._list_events)

    def play(self, plan: Plan, choose: Chooser, fires_timers: bool = False) -> Behaviour:
        return self.play_run(_SimulatedRun(self, plan), choose)

    def list_enabled(self, position: int) -> list[Event]:
        """The events of an action or a fault of the spec in the last observed state."""
        state = self.monitor.state
        values = tuple((name, state[name]) for name in self._list_reads(position) if name in state)
        return self._list_cached(self.monitor.model, position, values)

    def _list_events(self, model: ObservedModel, position: int, values: Any) -> list[Event]:
        choices = self.graph.methods.list_dictated(self.graph.spec.signatures[position])
        found = model.list_enabled(position, dict(values), choices)
        return list(dict.fromkeys(self._find_event(position, x, choices) for x in found))

    def _find_event(self, position: int, enabled: Enabled, choices: tuple[str, ...]) -> Event:
        signature = self.graph.spec.signatures[position]
        values = enabled.arguments
        own = values.get("self") if signature.process else None
        actor = own.shape.to_plain(own.value) if own else signature.process
        label = Label(-1, signature, values, actor)
        text = describe_call(
            label, [n for n in (*self.graph.methods.list_given(signature), *choices) if n in values]
        )
        key = signature, text
        if signature.kind in FAULT_TEXTS and not choices:
            text = f"{Process(signature.process, actor)} {FAULT_TEXTS[signature.kind]}"
        elif type(actor) is int:
            text = f"{signature.process} {text}"
        event = Event(
            label,
            choices,
            text,
            signature,
            key=key,
            position=position,
            unobserved=enabled.unobserved,
        )
        return self._events.setdefault((key, position, enabled.unobserved), event)


class _SimulatedRun(Run):
    player: SimulationPlayer
    behaviour: SimulatedBehaviour

    def __init__(self, player: SimulationPlayer, plan: Plan) -> None:
        super().__init__(player, plan)
        self.behaviour = SimulatedBehaviour(self.behaviour.plan)
        self.methods = player.graph.methods
        self.monitor = player.monitor
        self.stopped: set[Process] = set()
        self.armed: dict[Hashable, Event] = {}  # the `late_timers` that have been enabled
        self.orphans: list[Any] = []  # the timers of no process that have outlived a crash
        self.made = 0
        self.open_calls: dict[int, tuple[Event, int]] = {}  # by number, each with its step
        self.history = OpenCalls()

    def _make_mailbox(self) -> SimulatedNetwork:
        reads = {name for names in self.monitor.reads for name in names}
        self.network = SimulatedNetwork(self.methods, self.driver.translate, reads)
        return self.network

    def _run(self, choose: Chooser) -> None:
        self.behaviour.effects.append(Effects(None, self.network.sent, []))
        self._set_up()
        self._observe()
        while True:
            last = self.behaviour.effects[-1].process if self.monitor.changed else None
            offer = Offer(call_spec(list, self._list_events()), last)
            chosen = choose(offer, not (self.driver.settle or self.runtime.at_rest))
            if chosen is None:
                break
            self.player.steps += 1
            self._take(chosen, offer)
            self._observe()
            self.waiting = self.player.calls.follow(self.waiting, None)
        self.player.undelivered |= self.network.undelivered
        requests = self.methods.requests
        if (
            requests
            and self.player.checks_history
            and (wrong := call_spec(requests.service.check_history, self.history))
        ):
            raise WrongHistory(wrong[1])

    # ── what can happen ──

    def _list_events(self) -> Iterator[Event]:
        events = [*self.network.list_deliveries(), *self._list_requests()]
        for position in self.player.positions:
            signature = self.graph.spec.signatures[position]
            enabled = self.player.list_enabled(position)
            if signature.kind in ("loss", "duplication"):
                events += self.network.list_faults(position) if enabled else []
            elif signature in self.methods.late_timers:
                self.armed.update((event.key, event) for event in enabled)
            else:
                events += enabled
        events += self.armed.values()
        yield from (x for x in events if not self.stopped or _find_process(x) not in self.stopped)
        if self.runtime.at_rest and self.runtime.has_timers and TIMERS not in self.driver.skip:
            # Such a timer may belong to the crashed process, which must not run again.
            if any(not x.cancelled() and x.when() > self.runtime.now for x in self.orphans):
                self.player.has_held_time = True
            else:
                yield TIMER

    def _list_requests(self) -> Iterator[Event]:
        since = len(self.inputs) - PATIENCE
        busy = Counter(event.owner for event, step in self.open_calls.values() if step > since)
        for event in self.player.requests:
            is_guarded = event.signature in self.methods.unrefused
            if self._is_accepted(event) if is_guarded else busy[event.owner] < MAX_OPEN_CALLS:
                yield event

    def _is_accepted(self, request: Event) -> bool:
        """Is the node of a request idle, and its action enabled with these arguments?"""
        assert self.methods.requests and request.label
        if any(event.owner == request.owner for event, _ in self.open_calls.values()):
            return False
        action = self.methods.requests.actions[request.label.signature]
        if action is None:
            return True
        given = {name: x.value for name, x in request.label.values.items()}
        enabled = self.player.list_enabled(self.graph.spec.signatures.index(action))
        return any(event.label and has_values(event.label, given) for event in enabled)

    # ── steps ──

    def _take(self, chosen: AbstractInput, offer: Offer) -> None:
        if not isinstance(chosen, Event):
            self._begin_step(TURN, len(self.inputs), None)
            self.runtime.turn()
            return
        event = offer.events[chosen.key]
        assert event.signature
        self.player.counts[event.signature] += 1
        taken = replace(event, tag=chosen.tag or object())
        if event is TIMER:
            _, owner = min(self.runtime.list_timers(), key=lambda pair: pair[0].when())
            self._begin_step(taken, taken.tag, self.network.find_process(owner))
            self.runtime.fire_next_timer()
        else:
            self._begin_step(taken, taken.tag, _find_process(event))
            # Where the guard could not be tested, this error shows that it was false.
            with suppress(NothingWaits) if event.unobserved else nullcontext():
                self._perform(event, offer)

    def _begin_step(self, input: AbstractInput, tag: Hashable, process: Process | None) -> None:
        self.inputs.append(input)
        self.network.begin_step(len(self.inputs), tag)
        self.behaviour.effects.append(Effects(process, self.network.sent, []))
        self.runtime.act_as(process.identity if process else None)
        self.runtime.scope.step = input.name

    def _perform(self, event: Event, offer: Offer) -> None:
        label = event.label
        assert label
        kind = label.signature.kind
        step = make_input(self.methods, self.session, event, label)
        self.armed.pop(event.key, None)
        if kind in BUDGETED_FAULTS:
            arguments = {name: x.value for name, x in label.values.items()}
            self.monitor.known = self.monitor.base.count_fault(
                event.position, arguments, self.monitor.known
            )
        if envelope := event.envelope:
            self.network.apply(envelope, label.signature)
            step = self._add_message(step, envelope)
        if kind == "request":
            self._call(event, step)
            return
        timers = self.runtime.list_timers() if kind in FAULT_TEXTS else []
        task = self.runtime.step(self.driver.perform, step)
        if kind in FAULT_TEXTS:
            self._end_process(event, timers)
        if task:
            self._follow_task(task, event, offer)

    def _add_message(self, step: Input, envelope: Envelope) -> Input:
        step.action = envelope.name
        step.process = envelope.receiver.kind
        step.message = snapshot(envelope.content)
        step.sender = envelope.sender and envelope.sender.identity
        if step.kind == "handler":
            step.arguments = snapshot(envelope.fields)
            self.player.used_handlers.add(self.methods.bind_message(step))
        return step

    def _end_process(self, fault: Event, timers: list[tuple[Any, Hashable]]) -> None:
        """Cancels the `timers` that a process has had before it crashed or stopped."""
        process = _find_process(fault)
        assert process
        if fault.name == "stop":
            self.stopped.add(process)
        self.armed = {key: x for key, x in self.armed.items() if x.owner != fault.owner}
        for timer, owner in timers:
            if owner == process.identity:
                timer.cancel()
            elif owner is None:
                self.orphans.append(timer)

    def _call(self, event: Event, step: Input) -> None:
        assert self.methods.requests and event.label
        step.reply = Reply(self.made, self.session.replies)
        self.open_calls[self.made] = event, len(self.inputs)
        self.history = self.methods.requests.record(self.history, event.label, self.made)
        self.made += 1
        self._hand_request(event.label, step)

    # ── judging ──

    def _observe(self) -> None:
        observation = self.runtime.evaluate(self.driver.observe)
        check_observation(observation)
        if self.network.error:
            raise self.network.error
        self.session.reports.clear()
        monitor = self.monitor
        try:
            if not self.inputs:
                monitor.begin(self.graph.spec.table.state(self.start), self.session.dictated)
            is_connected = self.session.uses_network or self.player.handlers
            network = self.network.variables if is_connected else {}
            monitor.add(observation, network, self.stopped)
            self.behaviour.states, self.behaviour.model = monitor.states, monitor.model
            while self.session.replies:
                self._add_reply(*self.session.replies.pop(0))
            monitor.check()
        except (Mismatch, DriverError):
            raise
        except Exception as error:
            raise SpecSideError from error

    def _add_reply(self, number: int, status: str, value: Any) -> None:
        if number not in self.open_calls:
            if status == "unknown":
                return
            raise Mismatch("there is a reply to a request that was never made or has had its reply")
        event, step = self.open_calls.pop(number)
        assert self.methods.requests and event.label
        shown = status if value is None else show_plain(value)
        self.behaviour.effects[-1].replies.append(f"replies {shown} to {event.name} (step {step})")
        self.player.evidence.results += status == "ok"
        if status != "unknown":
            ending = self.methods.requests.read_reply(event.name, status, value)
            self.history = self.methods.requests.record(self.history, event.label, number, ending)


def _find_process(event: Event) -> Process | None:
    if event.envelope:
        return event.envelope.receiver
    assert event.label
    kind = event.label.signature.process
    return Process(kind, event.label.actor) if kind else None
