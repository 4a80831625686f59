"""The nodes that `spectrace run` simulates, with their disks and channels.

The spec takes the place of the simulator's timers and network. `Nodes` fits the shipped protocols
in instances whose only faults are crashes. Nodes do not send a message that nobody handles, such as
`Accepted` in Paxos, so list it in `ignored_messages`.
"""

import heapq
from collections import Counter
from dataclasses import replace
from functools import cache

import spectrace
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec
from spectrace.testing import Driver
from spectrace_impl.runtime.compiled import LocalStep
from spectrace_impl.runtime.plan import plan_for
from spectrace_impl.runtime.protocol import Protocol
from spectrace_impl.runtime.simulation.bugs import simulator_class
from spectrace_impl.runtime.simulation.faults import FaultRates


class Manual:
    """Makes a simulator do only what it is told."""

    def _arm(self, node, name, late=0.0):
        pass

    def _attempt_eager(self, core):
        return None

    def _crash(self):
        pass

    def send(self, envelope):
        self.report(envelope)
        if self.plan.reliable:
            self.network.enqueue(envelope)

    def finish(self):
        """Lets the disks sync."""
        while self.queue:
            self.now, _, callback, args = heapq.heappop(self.queue)
            callback(*args)


@cache
def plan_of(spec, instance, sizes):
    return plan_for(spectrace.load(spec), Protocol(), instance, dict(sizes))


@cache
def manual_simulator(bug):
    return type("ManualSimulator", (Manual, simulator_class(bug)), {})


class Nodes(Driver):
    # A whole kind, since this class serves any spec; `spectrace check` decides its properties.
    not_checked = ("property",)
    bug = None  # a name that `spectrace run --bug` takes

    def setup(self):
        plan = plan_of(self.spec.name, self.spec.instance_name, tuple(self.spec.params.items()))
        self.cluster = manual_simulator(self.bug)(plan, 0, FaultRates(torn=0))
        self.cluster.report = self.report
        self.nodes = {
            (node.address.process, self.plain(node.address.party)): node
            for node in self.cluster.nodes.values()
        }
        self.taken = Counter()
        self.network  # noqa: B018 (compare messages from the start)
        for node in self.nodes.values():
            self.cluster.start(node)
        self.cluster.finish()

    def report(self, envelope):
        to = self.cluster.plan.addresses[envelope.target].party
        self.network.send(self.plain(to), envelope, sender=self.plain(envelope.sender))

    def translate(self, envelope):
        return (envelope.message, *map(self.plain, envelope.fields))

    def perform(self, step):
        # Some bugs strike at random. With this seed, leaving out other steps does not move them.
        self.taken[step.label] += 1
        self.cluster.rng.seed(f"{step.label} {self.taken[step.label]}")
        node = self.nodes[step.process, step.actor]
        node.core.rng = self.cluster.rng
        if step.kind == "action":
            self.take_action(node, step)
        elif step.kind == "handler":
            self.deliver(replace(step.message, target=node.address.name))
        else:
            assert step.kind == "crash", "only crashes are supported"
            self.crash_while_writing(node)
        self.cluster.finish()
        self.fire_idle_timer(node)

    def take_action(self, node, step):
        action = node.core.process.spontaneous[step.action]
        for params in action.assignments(self.cluster.rng, {}, node.core._candidates):
            named = {name: value for (name, _), value in zip(action.params, params)}
            if all(self.plain(x) == step.arguments[name] for name, x in named.items()):
                return self.cluster._attempt(node, step.action, [named])
        raise AssertionError(f"the node cannot take {step.label}")

    def deliver(self, envelope):
        if self.cluster.plan.reliable:
            self.cluster.network.deliver(envelope)
        else:
            self.cluster._arrive(envelope)

    def crash_while_writing(self, node):
        """A step that has not reached the disk must leave no trace."""
        for name, action in node.core.process.spontaneous.items():
            before = node.core.state
            ready = node.core.attempt(name) if action.durable else None
            if ready and ready.persist:
                self.cluster._take(node, ready)
                break
            node.core.state = before
        node.core.inbox.clear()
        self.cluster.crash(node)

    def fire_idle_timer(self, node):
        """The timer of an action that is not enabled must do nothing."""
        core = node.core
        idle = [
            name
            for name, action in core.process.spontaneous.items()
            if not action.params
            and not any(
                isinstance(outcome, LocalStep)
                for outcome in action.outcomes(core.state, node.address.identity)
            )
        ]
        if idle:
            name = self.cluster.rng.choice(idle)
            node.timers[name] = 0
            self.cluster._expire(node, name, 0)
            self.cluster.finish()

    def observe(self):
        state = {}
        for (_, identity), node in self.nodes.items():
            for name, value in node.core.state.items():
                if node.address.identity is None:
                    state[name] = self.plain(value)
                else:
                    state.setdefault(name, {})[identity] = self.plain(value)
        return state

    def plain(self, value):
        """Nodes hold the values of the interpreter."""
        if isinstance(value, Id):
            return self.spec.sorts[value.sort][value.index]
        if isinstance(value, Rec):
            return Rec(value.name, tuple(map(self.plain, value.values)))
        if isinstance(value, Map | Bag):
            return Map((self.plain(key), self.plain(value[key])) for key in value)
        if isinstance(value, tuple | frozenset):
            return type(value)(map(self.plain, value))
        return value


class Raft(Nodes, spec="raft", instance="small", faults="crash(Server) <= 2"):
    pass


class Zab(Nodes, spec="zab", instance="in_order"):
    pass
