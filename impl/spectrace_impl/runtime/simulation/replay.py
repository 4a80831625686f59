"""Plays a trace of the checker on the nodes, disks, network and clients of a simulation.

While the trace leads, no timer runs and every message is held back. For each step, the node gets
its message or request, and is told which of its own outcomes to take. It computes the rest itself.

An *exact* replay has the sizes of the trace, so each node must reach the trace's state. Any other
has the sizes of the run, and perhaps a client's command in place of each value. Its messages then
differ from those of the trace, so each is identified by the step that has sent it.
"""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from itertools import chain, islice
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.search import Step, Trace, evaluate_property
from spectrace.core.interface.spec import (
    REFUSED,
    Display,
    EvaluationError,
    Instance,
    Property,
    Rec,
    State,
    Transition,
    Value,
)
from spectrace_impl.local_ends import list_readers_of_ended
from spectrace_impl.records.ends import Finished
from spectrace_impl.records.faults import EVENT_OF_FAULT
from spectrace_impl.records.follower import make_finding
from spectrace_impl.runtime.compiled import LocalAction, LocalStep
from spectrace_impl.runtime.core import Core, SpecFault
from spectrace_impl.runtime.plan import Address, Envelope
from spectrace_impl.runtime.protocol import NEVER
from spectrace_impl.runtime.serving import Call
from spectrace_impl.runtime.simulation.clients import KEYS, SimulatedClient
from spectrace_impl.runtime.simulation.guards import list_enabled
from spectrace_impl.runtime.simulation.recovery import Recovery
from spectrace_impl.runtime.simulation.shadow import Divergence
from spectrace_impl.runtime.simulation.simulator import SimulatedNode, Simulator
from spectrace_impl.runtime.simulation.traces import find_action
from spectrace_impl.runtime.simulation.transport import SimulatedNetwork
from spectrace_impl.runtime.store.locks import Script

TICK = 0.0001  # seconds between two steps; too few for a client to retry
MAX_OUTCOMES = 10_000  # that are tried if the names of a step's choices do not tell them apart
MAX_FURTHER = 1000  # steps after the trace
READ_SECONDS = 2.0  # for which clients read after the trace


class LedNetwork(SimulatedNetwork):
    cluster: Replay

    @property
    def is_led(self) -> bool:  # type: ignore[override]
        return self.cluster.is_led

    def draw_default_delay(self) -> float:
        return 0.0 if self.cluster.is_led else super().draw_default_delay()

    def draw_lost(self, unreceived: list[Envelope], loses_all: bool = False) -> list[Envelope]:
        if self.is_led:
            return self.cluster.find_lost(unreceived)
        return super().draw_lost(unreceived, loses_all)

    def find_traced_connection(self, node: str, peer: str) -> int | None:
        return self.cluster.read_finished(node, peer).oldest if self.is_led else None

    def send_notice(self, notice: Envelope) -> None:
        if not self.cluster.is_led:
            super().send_notice(notice)


class Replay(Simulator):
    """Call `follow`, perhaps `read_back`, and then `finish`."""

    make_network = LedNetwork
    is_led = True

    def follow(self, instance: Instance, trace: Trace) -> None:
        """instance: that of the trace."""
        self._instance = instance
        self.traced_sizes = instance.sizes
        self._is_exact = instance.sizes == self.plan.nodes.instance.sizes
        self._held: list[tuple[Rec | None, Envelope]] = []  # each with its message in the trace
        self._outbox: list[Envelope] = []
        self._idle = list(self.clients)
        self._step = Step("start", "start", None, (), None, (), trace.initial)
        self.make_core = partial(self._make_led_core, self.make_core)  # type: ignore[assignment]
        if self.recorder:
            self.recorder.begin(0.0)
        if self.shadow and self._is_exact:
            self.shadow.choose_ghosts(trace.initial)
        with self.noting_failures():
            for node in self.nodes.values():
                self.start(node)
            self.advance()
            names = list_readers_of_ended(instance.model)
            readers = [x for x in instance.properties if x.name in names and x.kind != "reachable"]
            self._check_traced(readers, None)
            for self._before, self._step in zip(trace.states, trace.steps):
                if self.outcome.finding:
                    break
                self.now = self.end = self.now + TICK
                if self._step.kind in EVENT_OF_FAULT:
                    self._strike(self._step)
                elif self._step.kind == "disconnect":
                    self._reset(*self._read_break(self._step))
                elif self.network.connections and self._find_transition(self._step).listening:
                    self._listen(self._step)
                else:
                    self._perform(self._step)
                if connections := self.network.connections:
                    self._held = [x for x in self._held if x[1].id not in connections.lost]
                self._check_traced(readers, self._before)

    def _check_traced(self, properties: list[Property], before: State | None) -> None:
        """Nodes do not keep `ended_connections`, but the trace that they have followed does."""
        after = self._step.state
        for prop in properties if self.shadow and self.shadow.checks_safety else ():
            state = before if prop.kind == "step" else after
            if state is None or self.outcome.finding:
                continue
            value = evaluate_property(self._instance, prop, state, after)
            if value is not True:
                self.outcome.finding = make_finding(prop, value or None)

    def _perform(self, step: Step) -> None:
        address = self.plan.by_identity[str(step.process), step.chosen.get("self")]
        node = self.nodes[address.name]
        assert node.core
        taken = self.outcome.steps
        if step.kind == "stop":
            self._stop_for_good(node)
            return
        if step.kind == "crash":
            self.stop(node)
            self.start(node)
        elif step.kind == "handler":
            if step.received:
                self._arrive(self._release(step.received, address))
            else:
                self._tell(step)
            if ready := node.core.poll():
                self._take(node, ready)
        elif self.plan.protocol.needs_client(step.action):
            self._ask(node, step)
        else:
            self._attempt(node, step.action, [dict(reversed(step.choices))])
        self.advance()
        if self.outcome.steps == taken:
            raise Divergence(f"{address.name} cannot take {step.action}, as the trace does")
        if self._is_exact and not self.outcome.finding:
            self._compare(address, node.core.state)
        self._hold(step)

    def _stop_for_good(self, node: SimulatedNode) -> None:
        address = node.address
        self.stop(node)
        if self.network.connections:  # its losses make it a step
            numbers = self.network.connections.stop(address.name)
            self.note("stop", address.name, connections=numbers)
            if self.shadow:
                ends = address.process, address.identity, numbers
                self.outcome.finding = self.shadow.take_stop(*ends)
        elif self.shadow:
            self.shadow.count_fault("stop", address.process)

    def _read_own(self, address: Address) -> State:
        """The variables that a node should have after the current step."""
        state, variables = self._step.state, self._instance.vars
        names = [x for x in self.plan.process(address).vars if x in self._instance.model.vars]
        return {x: state[x][address.identity] if variables[x].keyed else state[x] for x in names}

    def _compare(self, address: Address, state: State) -> None:
        for name, value in self._read_own(address).items():
            if state[name] != value:
                here, there = map(Display(self._instance).value, (state[name], value))
                raise Divergence(
                    f"{address.name}: `{name}` is {here} here and {there} in the trace"
                )

    def _make_led_core(self, make_core: type[Core], *arguments: Any) -> Core:
        core = make_core(*arguments)
        core.guide = partial(self._choose, core.address) if self.is_led else None
        return core

    def _choose(
        self,
        address: Address,
        action: LocalAction,
        state: State | None,
        params: tuple[Value, ...],
        e: Envelope | None,
    ) -> LocalStep | None:
        """Returns the outcome of a node's action that has the choices of the current step."""
        step, own = self._step, self._read_own(address)
        has_rivals = e and len(self.plan.process(address).handlers[e.message]) > 1
        if (
            has_rivals
            and find_action(self._instance, self._before, step).span != action.action.span
        ):
            return None
        if action.action.ends and action.action.name != step.action:
            return None
        fields, sender = (e.fields, e.sender) if e else ((), None)
        run = partial(action.outcomes, state, address.identity, params, fields, sender)
        is_named = len(step.chosen) == len(step.choices)
        try:
            outcomes = run(own if state is None else step.chosen if is_named else None)
            steps = (x for x in islice(outcomes, MAX_OUTCOMES) if isinstance(x, LocalStep))
            first = next(steps, None)
            return first and next(
                (x for x in chain([first], steps) if own.items() <= x.state.items()), first
            )
        except EvaluationError as fault:
            raise SpecFault(address.name, action.action.name, fault) from None

    # messages

    def _hold(self, step: Step) -> None:
        """Pairs what a node has sent with the messages of its step, in their order."""
        paired: dict[Envelope, Rec] = {}
        for message in step.sent:
            free = {e: self.plan.record_of(e) for e in self._outbox if e not in paired}
            fitting = [e for e, content in free.items() if content == message]
            fitting = fitting or [
                e for e, x in free.items() if self._route(x) == self._route(message)
            ]
            first_by_target = {e.target: e for e in reversed(fitting)}
            paired |= dict.fromkeys(first_by_target.values(), message)
        self._held += [(paired.get(e), e) for e in self._outbox]
        self._outbox = []

    def _route(self, message: Rec) -> tuple[Value, ...]:
        """A message without its fields, except for the last of a tcp network: its connection."""
        fields = self._instance.messages[message.name].payload.fields
        start = len(fields) - 1 if self.network.connections else len(fields)
        return message.name, *message.values[start:]

    def _release(self, message: Rec, receiver: Address) -> Envelope:
        for at, (sent, envelope) in enumerate(self._held):
            if sent == message and envelope.target == receiver.name:
                if self.plan.network != "set":
                    del self._held[at]
                return envelope
        what = Display(self._instance).message(message, ends=False)
        raise Divergence(f"no node has sent {what} to {receiver.name}, as one does in the trace")

    def _strike(self, step: Step) -> None:
        """Loses or duplicates a message."""
        chosen = step.chosen
        if self.plan.network == "fifo":  # equal messages may be ahead of it
            networks = {x.var for x in self._instance.messages.values()}
            (changed,) = (x for x in networks if self._before[x] != step.state[x])
            channel = self._before[changed][chosen["sender"]][chosen["receiver"]]
            *ahead, message = channel[: chosen["at"] + 1]
        else:
            ahead, message = [], chosen["message"]
        places = [at for at, (sent, _) in enumerate(self._held) if sent == message]
        if len(places) <= ahead.count(message):  # no process handles it
            return
        at = places[ahead.count(message)]
        held = self._held.pop(at)
        if step.kind == "duplication":
            self._held[at:at] = held, held
        self.network.strike(EVENT_OF_FAULT[step.kind], held[1])

    # connections

    def _find_transition(self, step: Step) -> Transition:
        action = Display(self._instance).transition(step)
        assert action
        return action

    def _read_break(self, step: Step) -> tuple[str, str, int]:
        """The two nodes and the connection of a `disconnect`, of its handler, or of listening."""
        action = self._find_transition(step)
        values = (value for _, value in step.binders)
        processes = self._instance.model.processes
        one, other = (
            self.plan.by_identity[kind, next(values) if processes[kind].ident else None].name
            for kind in action.ends or action.listening
        )
        return one, other, next(values, 0)

    def _listen(self, step: Step) -> None:
        assert self.network.connections
        server, client, _ = self._read_break(step)
        if Display(self._instance).list_dropped(step, self._before):  # the dial has failed
            self._reset(client, server, self.read_finished(client, server).oldest)
        self.network.connections.listen(server, client)

    def _reset(self, one: str, other: str, number: int) -> None:
        assert self.network.connections
        self.network.connections.reset(one, other, number)
        for ends in (one, other), (other, one):  # a server may miss the connection
            self.network.connections.forget_notices(*ends, self.read_finished(*ends).has)

    def _tell(self, step: Step) -> None:
        connections = self.network.connections
        assert connections
        node, peer, number = self._read_break(step)
        if number == REFUSED:
            connections.deliver(connections.refuse(node, peer))
        else:
            connections.deliver(self.plan.make_notice(node, peer, number))

    def read_finished(self, node: str, peer: str) -> Finished:
        """The connections that a node is done with after the current step of the trace."""
        me, other = self.plan.addresses[node], self.plan.addresses[peer]
        kinds = me.process, other.process
        return Finished(
            *self._instance.read_finished(self._step.state, kinds, me.party, other.party)
        )

    def find_lost(self, unreceived: list[Envelope]) -> list[Envelope]:
        """The last of one connection's messages, as many as the current step of the trace loses."""
        traced = {sent for sent, envelope in self._held if envelope in unreceived}
        dropped = Display(self._instance).list_dropped(self._step, self._before)
        return unreceived[len(unreceived) - sum(x in traced for x in dropped) :]

    # clients

    def _ask(self, node: SimulatedNode, step: Step) -> None:
        """Lets a new client make the request that causes a step."""
        if not (interface := self.plan.protocol.interface):
            client = self._idle.pop(0)
            client.script = read_keys(client)
            client.script.close()
            client.asked = [node.address.name]
            client.invoke("put", (KEYS[self.clients.index(client) % len(KEYS)], client.name))
            return
        assert node.core and node.server
        for request in (x for x in interface.requests.values() if x.action == step.action):
            with suppress(KeyError, EvaluationError, UsageError):  # another request may fit
                known = request.compute_parameters(
                    node.core.state, node.address.identity, step.chosen
                )
                if all(known[x] == step.chosen[x] for x in request.given):
                    # This gives data its name as its content.
                    plain = interface.write_arguments(request, step.chosen)
                    _, arguments = interface.read_call(request.name, plain, {})
                    key = f"client{self.outcome.counts['invoke'] + 1}", 1
                    node.server.submit(Call(key, request, arguments, NEVER, lambda _: None))
                    break
        if ready := node.server.next_step():
            self._take(node, ready)

    # after the trace

    def list_enabled(self) -> set[tuple[str, str]]:
        """The nodes with their enabled actions and handlers."""
        enabled = set()
        waiting = [*(envelope for _, envelope in self._held), *self._list_notices()]
        for name, node in self.nodes.items():
            if core := node.core:
                core.inbox = [envelope for envelope in waiting if envelope.target == name]
                enabled |= {(name, action) for action in list_enabled(core)}
                core.inbox = []
        return enabled

    def _list_notices(self) -> list[Envelope]:
        return self.network.connections.notices if self.network.connections else []

    def keeps_missing(self, name: str) -> bool | None:
        """Lets the nodes go on by themselves, as `Recovery.keeps_missing` does."""
        if self.shadow:
            self.shadow.checks_safety = False
        self._let_go(resends=True)
        return Recovery(self).keeps_missing(name)

    def _let_go(self, resends: bool) -> None:
        """Prepares a timed run. resends: the messages that were held back arrive."""
        self.is_led = False
        for _, envelope in self._held if resends else ():
            self.send(envelope)
        if connections := self.network.connections:  # the others stay half open
            for notice in filter(connections.is_fair, connections.notices):
                self.network.send_notice(notice)
        for node in self.nodes.values():
            if node.core:
                node.core.guide = None
                self.after(0, self.work, node)
                for name in node.core.process.spontaneous:
                    self._arm(node, name)

    def read_back(self, isolated: str | None) -> str | None:
        """Lets the other clients read, and describes a write that is lost."""
        self.traced_sizes = None  # beyond the trace, only the sizes of the settings limit the run
        if isolated:
            self.network.set_sides({name: int(name == isolated) for name in self.nodes})
        for client in self._idle:
            self.after(0, client.begin)
        self._let_go(self.plan.reliable)
        self.advance_until(self.now + READ_SECONDS, self.outcome.steps + MAX_FURTHER)
        done = [x for client in self.clients for x in client.history if x.returned is not None]
        for put in (x for x in done if x.op == "put"):
            for get in (x for x in done if x.op == "get" and x.invoked > (put.returned or 0)):
                if get.args[0] == put.args[0] and get.result is None:
                    cut = f", with {isolated} cut off," if isolated else ""
                    return (
                        f'a write is lost: the put of "{put.args[0]}" by {put.client} is '
                        f"acknowledged, but a later get{cut} finds nothing"
                    )
        return None

    # While the trace leads, nothing happens by itself.

    def send(self, envelope: Envelope) -> None:
        if self.is_led:
            self._outbox.append(envelope)
        else:
            super().send(envelope)

    def work(self, node: SimulatedNode) -> None:
        if not self.is_led:
            super().work(node)

    def _arm(self, node: SimulatedNode, name: str, *arguments: Any, late: float = 0.0) -> None:
        if not self.is_led:
            super()._arm(node, name, *arguments, late=late)

    def sync_time(self, node: SimulatedNode) -> float:
        return 0.0 if self.is_led else super().sync_time(node)


def read_keys(_: SimulatedClient) -> Script:
    while True:
        for key in KEYS:
            yield "get", (key,)
        yield READ_SECONDS / 10
