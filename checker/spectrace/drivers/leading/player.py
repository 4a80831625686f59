"""Plays one behaviour in which the code leads. These events are offered before each step:

- the driver's actions and the instance's faults, where no guard is false in the observed state;
- the delivery of the messages or bytes that the code has sent, and the breaks of connections;
- the passing of time: up to the next timer of the event loop, or less if the code reads the clock;
- the requests of clients, whose history is checked at the end.

A stopped process gets none of them.

A step normally runs the loop until it is at rest. But a real loop may get a reply and its timeout
in one turn. So from an *overlap* until the loop is next at rest, each turn is a step, and
deliveries may come between the turns. So may the next timer, if the overlap has begun a moment
before it. The code lags behind its inputs meanwhile, so it is not observed, and gets no action.
"""

from __future__ import annotations

import math
import random
from asyncio import Future
from collections import Counter
from collections.abc import Hashable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from spectrace.core.interface.machine import BUDGETED_FAULTS, OpenCalls, State, show_plain
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.driver import Input, Reply
from spectrace.drivers.errors import DriverError, Mismatch, NothingWaits, WrongHistory
from spectrace.drivers.graph import TURN, AbstractInput, InputGraph, Plan
from spectrace.drivers.leading.events import (
    BREAK,
    LATE_OVERLAP,
    OVERLAP,
    PAUSE,
    PORTION,
    TIMER,
    Envelope,
    Event,
    MessageFault,
    Offer,
    Process,
    describe_event,
)
from spectrace.drivers.leading.guards import FAULT_TEXTS, Guards
from spectrace.drivers.leading.monitor import Monitor
from spectrace.drivers.leading.network import SimulatedNetwork
from spectrace.drivers.leading.sockets import SocketNetwork
from spectrace.drivers.methods import TIMERS
from spectrace.drivers.models.machine import DISCONNECT, Signature
from spectrace.drivers.models.observed import ObservedModel
from spectrace.drivers.models.requests import has_values
from spectrace.drivers.player import Behaviour, Chooser, Player, Run, check_observation, make_input
from spectrace.drivers.strategies import Walker
from spectrace.drivers.tracking import SpecSideError, call_spec
from spectrace.drivers.values import snapshot

MAX_OPEN_CALLS = 3  # at one node; each multiplies the orders that a history may have
PATIENCE = 40  # the steps after which a call no longer counts as open for that
MAX_OVERLAP = 20  # steps, after which the loop runs to rest
MOMENT = 1e-4  # the seconds before a timer at which an overlap begins
PAUSES = 1e-3, 1e5  # the least and the most seconds


class Effects(NamedTuple):
    """Who has taken a step, and what the code has sent, replied and read from a socket in it."""

    process: Process | None
    sent: list[Envelope]
    replies: list[str]
    read: list[bytes]


@dataclass(eq=False)
class SimulatedBehaviour(Behaviour):
    """`effects` and `states` begin with those of `setup`. A step that raises has no state."""

    effects: list[Effects] = field(default_factory=list)
    states: list[State] = field(default_factory=list)
    model: ObservedModel | None = None
    stalls: list[tuple[str, str]] = field(default_factory=list)
    """The nodes that have not recovered after it, each with its problem."""
    recovery: list[AbstractInput] = field(default_factory=list)
    """The first steps of that recovery. They have `effects` and `states`, but are in no plan."""
    lost: int = 0
    """The messages that were in transit at its end, and did not arrive in the recovery."""


class SimulationPlayer(Player):
    """Plays the behaviours of one driver, and counts their events by kind in `counts`."""

    def __init__(self, graph: InputGraph, runtime: Runtime, fixtures: Mapping[str, Any]) -> None:
        super().__init__(graph, runtime, fixtures)
        describe_event.cache_clear()  # equal addresses of another driver may print differently
        self.refusals = None
        self.monitor = Monitor(self.observer, graph.methods.driver.skip)
        self.counts = Counter[Signature]()
        self.handlers = graph.methods.list_handlers()
        self.used_handlers: dict[Hashable, str | None] = {}  # by kind of message
        self.undelivered: set[str] = set()
        self.routes: dict[Hashable, list[Process]] = {}
        self.listeners: set[str] = set()  # the addresses of the sockets in memory
        self.reached: set[str] = set()  # those to which the code has tried to connect
        self.has_lost_sockets = False  # has a process with some crashed or stopped?
        self.has_held_time = False
        self.has_exceeded_delay = False
        self.loses_messages = (
            graph.spec.network == "set" and "loss" not in graph.methods.driver.skip
        )
        self.requests = [
            Event(x.label, (), x.text, x.signature, key=(x.signature, x))
            for x in graph.calls.values()
        ]
        self.guards = Guards(graph, self.monitor)

    def play(self, plan: Plan, choose: Chooser, fires_timers: bool = False) -> Behaviour:
        return self.play_run(SimulatedRun(self, plan), choose)


class SimulatedRun(Run):
    player: SimulationPlayer
    behaviour: SimulatedBehaviour

    def __init__(self, player: SimulationPlayer, plan: Plan) -> None:
        super().__init__(player, plan)
        self.behaviour = SimulatedBehaviour(self.behaviour.plan)
        self.methods = player.graph.methods
        self.monitor = player.monitor
        self.armed: dict[Hashable, Event] = {}  # the `late_timers` that have been enabled
        self.orphans: list[Any] = []  # the timers of no process that have outlived a crash
        self.calls: list[tuple[Event, bool]] = []  # each with whether its action was enabled
        self.endings: list[tuple[int, str]] = []  # the numbers of calls, with their statuses
        self._actions: dict[Hashable, Event] | None = None  # until this step needs them
        self._message_faults: list[MessageFault] | None = None  # likewise, after a fault
        self._crashes = 0  # each takes a bit of the seed for what it does to connections
        self._overlap: list[AbstractInput] | None = None  # its steps, while one lasts
        self._pause = 0.0  # the seconds of the last one
        self._observes_clock = False  # has the last observation read a clock?
        self.limits_calls = True
        self.crashed_at: dict[Hashable, int] = {}  # the step of each process's last crash
        self.open_calls: dict[int, tuple[Event, int]] = {}  # by number, each with its step
        self.history = OpenCalls()

    def _make_mailbox(self) -> SimulatedNetwork:
        reads = {name for names in self.monitor.reads for name in names}
        kind = SocketNetwork if self.graph.spec.network == "tcp" else SimulatedNetwork
        self.network = kind(
            self.methods, self.driver.translate, reads, self.runtime, self.player.routes
        )
        self.tcp = self.network if isinstance(self.network, SocketNetwork) else None
        self.network.undelivered = self.player.undelivered
        return self.network

    def _run(self, choose: Chooser) -> None:
        self.behaviour.effects.append(Effects(None, self.network.sent, [], []))
        if TIMERS not in self.driver.skip:
            self.runtime.leave_time_to_caller()
        if self.tcp:
            self.tcp.attach()
        self._deliver_promptly(True)
        self._set_up()
        self._deliver_promptly(False)
        self.began = self.runtime.now
        self._observe()
        self.limits_calls = isinstance(choose, Walker)  # a replay may have the calls of a recovery
        self._take_steps(choose)
        self._check_history(self.history)

    def _deliver_promptly(self, is_on: bool) -> None:
        """Lets an async `setup` or `teardown` use sockets, although it is no part of the walk."""
        self.runtime.loop.deliver = self.tcp.deliver_next if self.tcp and is_on else bool

    def _end_steps(self) -> None:
        self.network.begin_step(len(self.inputs) + 1, None)  # no report shows what follows
        self._deliver_promptly(True)
        self.runtime.is_stepwise = False
        if self.tcp:
            self.player.listeners.update(x.name for x in self.tcp.listeners.values())
            self.player.reached |= self.tcp.reached
            self.player.has_lost_sockets |= self.tcp.has_lost_process

    def _tear_down(self) -> None:
        """With sockets, waiting calls are cancelled first, as `teardown` may close their client."""
        if not (self.tcp and self.tcp.listeners and self.waiting):
            super()._tear_down()
            return
        tasks = [call.task for call in self.waiting]
        self._abandon_calls()
        try:
            self.runtime.cancel_tasks(tasks)
            super()._tear_down()
        except DriverError:
            raise
        except Exception as error:  # it may come from that cancellation, which is no step
            self.runtime.scope.warn("`teardown` fails after waiting calls were cancelled", error)

    def _check_history(self, history: OpenCalls) -> None:
        requests = self.methods.requests
        if (
            requests
            and self.player.checks_history
            and (wrong := call_spec(requests.service.check_history, history))
        ):
            raise WrongHistory(wrong[1])

    def _take_steps(self, choose: Chooser) -> None:
        offer = Offer(self._find_actions)
        while True:
            call_spec(self._update_offer, offer)
            is_busy = offer.is_overlapping or not (self.driver.settle or self.runtime.at_rest)
            chosen = choose(offer, is_busy) or (TURN if offer.is_overlapping else None)
            if chosen is None:
                break
            self.player.steps += 1
            overlap = self._overlap
            self._take(chosen, offer)
            if overlap is None:
                self._observe()
            else:
                self._follow_overlap(overlap, chosen)
            if self.waiting:
                self.waiting = self.player.calls.follow(self.waiting, None)

    def _follow_overlap(self, steps: list[AbstractInput], last: AbstractInput) -> None:
        steps.append(last)
        if len(steps) >= MAX_OVERLAP:
            self.runtime.settle()
        if self.runtime.at_rest:
            self._overlap, self.runtime.is_stepwise = None, False
        if not self.driver.settle:
            self._observe()
        elif self.runtime.at_rest:
            self._observe(is_one_step=len(steps) - steps.count(TURN) == 1)
        else:
            self.monitor.repeat()

    # ── what can happen ──

    def _update_offer(self, offer: Offer) -> None:
        network = self.network
        if self.methods.driver.max_delay is not None:
            now = self.runtime.now
            network.drop(lambda x: x.deadline < now, not self.player.loses_messages)
            self.player.has_time_passed |= now > self.began
            self.player.has_exceeded_delay |= self._is_overdue(now)
        self._actions = None
        if self.methods.late_timers:
            self.armed.update((x.key, x) for x in self.player.guards.list_late_timers())
        if self._message_faults is None:
            self._message_faults = self.player.guards.list_message_faults()
        offer.message_faults = self._message_faults
        offer.pending = network.pending
        offer.deliveries = network.find_deliveries()
        offer.redeliveries = network.redeliveries
        if self.inputs and self.inputs[-1] is not TURN:  # a turn goes on with the step before it
            offer.actor = self.behaviour.effects[-1].process
        offer.sent = network.sent
        offer.has_changed = bool(self.monitor.changed)
        offer.groups = None
        offer.is_overlapping = bool(self._overlap)
        offer.can_overlap = self._overlap is None and self._is_async() and self.runtime.at_rest

    def _is_async(self) -> bool:
        loop = self.runtime.loop
        return bool(loop.tasks or loop.timers or (self.tcp and self.tcp.listeners))

    def _is_overdue(self, time: float) -> bool:
        return any(x.deadline < time for x in self.network.pending.values())

    def _find_actions(self) -> dict[Hashable, Event]:
        if self._actions is None:
            self._actions = {x.key: x for x in call_spec(SimulatedRun._list_actions, self)}
        return self._actions

    def _list_actions(self) -> list[Event]:
        if self._overlap and self.driver.settle:
            return self._list_time_events()
        requests = self._list_requests() if self.player.requests else ()
        events = [*requests, *self.player.guards.list_actions(), *self.armed.values()]
        if self.network.stopped:
            events = [x for x in events if find_process(x) not in self.network.stopped]
        counter, budget = self.graph.spec.break_budget
        if self.tcp and self.monitor.known.get(counter, 0) < budget:
            is_skipped = DISCONNECT in self.driver.skip
            events += [x.make_break() for x in self.tcp.list_breakable() if not is_skipped]
        events += self._list_time_events()
        # Nothing would ever notice this pause, and the walk would spend its steps on more of them.
        is_idle = events == [PAUSE] and not (self.network.pending or self.network.redeliveries)
        return [] if is_idle and not self._observes_clock else events

    def _list_time_events(self) -> list[Event]:
        """Time does not overtake a busy loop. Only a timer that is a moment away may join it."""
        runtime = self.runtime
        timer, is_read = runtime.loop.next_timer(), runtime.has_read_clock
        if (timer is None and not is_read) or self._holds_timers():
            return []
        events = []
        is_near = timer is not None and (runtime.at_rest or 0 < timer - runtime.now < 2 * MOMENT)
        if is_near and (timer or 0) <= self._find_deadline():
            events.append(TIMER)
        if is_read and runtime.at_rest and self._find_horizon() > runtime.now:
            events.append(PAUSE)
        return events

    def _holds_timers(self) -> bool:
        if TIMERS in self.driver.skip:
            return True
        # Such a timer may belong to the crashed process, which must not run again.
        has_orphan = any(not x.cancelled() and x.due > self.runtime.now for x in self.orphans)
        self.player.has_held_time |= has_orphan
        return has_orphan

    def _find_deadline(self) -> float:
        """When `max_delay` first ends for a message that cannot be lost instead."""
        if self.methods.driver.max_delay is None or self.player.loses_messages:
            return math.inf
        return min((x.deadline for x in self.network.pending.values()), default=math.inf)

    def _find_horizon(self) -> float:
        """The moment before a timer or a delivery is due."""
        timer = self.runtime.loop.next_timer()
        return min(self._find_deadline(), math.inf if timer is None else timer) - MOMENT

    def _list_requests(self) -> Iterator[Event]:
        since = len(self.inputs) - (PATIENCE if self.limits_calls else 0)
        busy = Counter(event.owner for event, step in self.open_calls.values() if step > since)
        for event in self.player.requests:
            is_guarded = event.signature in self.methods.unrefused
            if self._is_accepted(event) if is_guarded else busy[event.owner] < MAX_OPEN_CALLS:
                yield event

    def _is_accepted(self, request: Event) -> bool:
        """Is the node of a request idle, and its action enabled with these arguments?"""
        return not self._list_open(request.owner) and self._is_enabled(request)

    def _list_open(self, owner: Hashable) -> list[int]:
        """The numbers of the calls that a node has got since its last crash, and not ended."""
        since = self.crashed_at.get(owner, 0)
        return [n for n, (x, step) in self.open_calls.items() if x.owner == owner and step > since]

    def find_action(self, request: Event) -> int | None:
        """The position of a request's action; None if it only reads."""
        assert self.methods.requests and request.signature
        action = self.methods.requests.actions[request.signature]
        return self.graph.spec.signatures.index(action) if action else None

    def _is_enabled(self, request: Event) -> bool:
        assert request.label
        if (position := self.find_action(request)) is None:
            return True
        given = {name: x.value for name, x in request.label.values.items()}
        enabled = self.player.guards.list_enabled(position)
        return any(event.label and has_values(event.label, given) for event in enabled)

    # ── steps ──

    def _take(self, chosen: AbstractInput, offer: Offer) -> None:
        if not isinstance(chosen, Event):
            self._begin_step(TURN, len(self.inputs), None)
            self.runtime.turn()
            return
        # An event with a tag comes from an earlier behaviour.
        event = offer.find(chosen.key) if chosen.tag else chosen
        assert event and event.signature
        self.player.counts[event.signature] += 1
        taken = event if event.envelope else event.copy()  # actions are offered again
        taken.tag = chosen.tag or object()
        if event in (TIMER, PAUSE, OVERLAP, LATE_OVERLAP):
            began = self.runtime.now
            try:
                self._pass_time(event, taken)
            finally:
                seconds = round(self.runtime.now - began, 3)
                if seconds and (self.tcp or event is not TIMER):
                    self.behaviour.effects[-1].replies.append(f"takes {seconds:g} s")
        else:
            self._begin_step(taken, taken.tag, find_process(event))
            try:
                if task := self._perform(event):
                    self._follow_task(task, event, offer)
            except NothingWaits:
                # Where the guard could not be tested, this error shows that it was false.
                if not event.unobserved:
                    raise

    def _pass_time(self, event: Event, taken: Event) -> None:
        runtime, loop = self.runtime, self.runtime.loop
        if event is TIMER:
            timer, owner = min(runtime.list_timers(), key=lambda pair: pair[0].due)
            self._begin_step(taken, taken.tag, self.network.find_process(owner))
            self._let_threads_run(timer.due)
            if runtime.at_rest and self._overlap is None:
                runtime.fire_next_timer()
            else:
                loop.skip_to(timer.due)
            return
        self._begin_step(taken, taken.tag, None)
        if event is PAUSE:  # nothing tells which lengths matter, so they grow from a random one
            least, most = PAUSES
            first = least * (most / least) ** random.Random(self.behaviour.plan.seed).random()
            self._pause = min(2 * self._pause or first, most)
            end = min(round(loop.now + self._pause, 6), self._find_horizon())
            self._let_threads_run(end)
            loop.skip_to(end)
            return
        if event is LATE_OVERLAP:
            loop.skip_to(max(loop.now, self._find_horizon()))
        self._overlap, runtime.is_stepwise = [], True

    def _let_threads_run(self, end: float) -> None:
        """The code may poll a thread until a deadline, and a thread may have one of its own."""
        if self.runtime.has_read_clock:
            self.runtime.let_threads_run(end - self.runtime.now, least=0)

    def _begin_step(self, input: AbstractInput, tag: Hashable, process: Process | None) -> None:
        self.inputs.append(input)
        self.network.begin_step(len(self.inputs), tag)
        self.behaviour.effects.append(Effects(process, self.network.sent, [], []))
        self.runtime.act_as(process.identity if process else None)
        self.runtime.scope.step = input.name

    def _perform(self, event: Event) -> Future[Any] | None:
        """Returns the task of an async step."""
        if self.armed:
            self.armed.pop(event.key, None)
        if event.call:
            method, args = event.call
            return self.runtime.step(getattr(self.driver, method), *args)
        label = event.label
        assert label
        kind = label.signature.kind
        if self.tcp and self._perform_in_network(self.tcp, event):
            return None
        if kind in BUDGETED_FAULTS:
            self._message_faults = None
            arguments = {name: x.value for name, x in label.values.items()}
            self.monitor.known = self.monitor.base.count_fault(
                event.position, arguments, self.monitor.known
            )
        if envelope := event.envelope:
            self.network.apply(envelope, label.signature)
            if envelope.is_notice and not self.methods.takes_notice(envelope.receiver.kind):
                return None
            step = self._make_message_input(kind, envelope, event.text)
        else:
            step = make_input(self.methods, self.session, event, label)
            event.call = self.methods.find_constant_call(step)
        if kind == "request":
            self._call(event, step)
            return None
        timers = self.runtime.list_timers() if kind in FAULT_TEXTS else []
        if self.tcp and kind in FAULT_TEXTS:  # first, since its restart may connect at once
            spares = bool(self.behaviour.plan.seed >> self._crashes & 1)
            self._crashes += 1
            self.tcp.crash(Process(step.process, step.actor), kind == "stop", spares)
        task = self.runtime.step(self.driver.perform, step)
        if kind in FAULT_TEXTS:
            self._end_process(event, timers)
        return task

    def _perform_in_network(self, network: SocketNetwork, event: Event) -> bool:
        """Takes a step for which the driver has no method, or returns False."""
        if event.signature is BREAK:
            counter, known = self.graph.spec.break_budget[0], self.monitor.known
            self.monitor.known = known | {counter: known[counter] + 1}
            network.sever(next(x for x in network.connections if (BREAK, x.key) == event.key))
            return True
        if not ((envelope := event.envelope) and envelope.end and envelope.end.socket):
            return False

        def deliver() -> None:
            seed = self.behaviour.plan.seed if event.signature is PORTION else None
            if data := network.deliver(envelope, seed):
                self.behaviour.effects[-1].read.append(data)

        self.runtime.step(deliver)
        return True

    def _make_message_input(self, kind: str, envelope: Envelope, text: str) -> Input:
        process, actor = envelope.receiver
        fields = snapshot(envelope.fields) if envelope.fields and kind == "handler" else {}
        sender = envelope.sender and envelope.sender.identity
        message = None if envelope.is_notice else snapshot(envelope.content)
        step = Input(kind, envelope.name, process, actor, fields, message, sender, text)
        key = envelope.name, process, len(fields)
        if kind == "handler" and key not in self.player.used_handlers:
            self.player.used_handlers[key] = self.methods.bind_message(step)
        return step

    def _end_process(self, fault: Event, timers: list[tuple[Any, Hashable]]) -> None:
        """Cancels the `timers` that a process has had before it crashed or stopped."""
        process = find_process(fault)
        assert process
        self.crashed_at[fault.owner] = len(self.inputs)
        if fault.name == "stop":
            self.network.stopped.add(process)
            self.network.drop(lambda x: x.receiver == process)
        self.armed = {key: x for key, x in self.armed.items() if x.owner != fault.owner}
        for timer, owner in timers:
            if owner == process.identity:
                timer.cancel()
            elif owner is None:
                self.orphans.append(timer)

    def _call(self, event: Event, step: Input) -> None:
        assert self.methods.requests and event.label
        step.reply = Reply(len(self.calls), self.session.replies)
        self.open_calls[len(self.calls)] = event, len(self.inputs)
        self.history = self.methods.requests.record(self.history, event.label, len(self.calls))
        self.calls.append((event, call_spec(self._is_enabled, event)))
        self._hand_request(event.label, step)

    # ── judging ──

    def _observe(self, is_one_step: bool = True) -> None:
        drift = self.runtime.loop.drift
        observation = self.runtime.evaluate(self.driver.observe)
        self._observes_clock = self.runtime.loop.drift > drift
        if type(observation) is not dict:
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
            monitor.add(observation, network, self.network.stopped)
            self.behaviour.states, self.behaviour.model = monitor.states, monitor.model
            while self.session.replies:
                self._add_reply(*self.session.replies.pop(0))
            monitor.check(is_one_step)
        except Mismatch, DriverError:
            raise
        except Exception as error:
            raise SpecSideError from error

    def _add_reply(self, number: int, status: str, value: Any) -> None:
        if number not in self.open_calls:
            if status == "unknown":
                return
            raise Mismatch("there is a reply to a request that was never made or has had its reply")
        event, step = self.open_calls.pop(number)
        self.endings.append((number, status))
        assert self.methods.requests and event.label
        shown = status if value is None else show_plain(value)
        self.behaviour.effects[-1].replies.append(f"replies {shown} to {event.name} (step {step})")
        self.player.evidence.results += status == "ok"
        if status != "unknown":
            ending = self.methods.requests.read_reply(event.name, status, value)
            self.history = self.methods.requests.record(self.history, event.label, number, ending)


def find_process(event: Event) -> Process | None:
    if event.envelope:
        return event.envelope.receiver
    assert event.label
    kind = event.label.signature.process
    return Process(kind, event.label.actor) if kind else None
