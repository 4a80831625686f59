"""Simulated clients for the requests that a spec's settings file declares (`run --clients N`).

The settings have a workload, a list of groups of requests, such as
`["begin", ["commit", "abort"]]`. A client works in rounds: it calls one random request of each
group, at the same node and with the same value for arguments of the same name. A result becomes the
next argument that can take it, so this client commits or aborts the transaction whose number
`begin` has returned. Other arguments are random. The client retries as a real client does.

A client is a generator, which the simulator resumes when a reply arrives or a pause ends.
clients.py has the clients of the built-in key-value store.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Generator
from functools import partial
from itertools import islice
from typing import Any, Protocol

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.spec import Bag, Id, Map, Rec, Value, types
from spectrace_impl.requests.interface import Interface, Request, Status
from spectrace_impl.requests.pending import Outcome
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.serving import Call
from spectrace_impl.runtime.simulation.measurement import Wait
from spectrace_impl.runtime.simulation.transport import SimulatedNetwork

MAX_RANGE = 64  # numbers and identities are drawn from this many
SHARED_KEYS = 4  # data for an argument `key` is drawn from so few that clients meet
MOVE = 0.2  # the probability that a client uses another node in the next round
PAUSE = 0.01  # mean seconds between two rounds; short, so that requests overlap
RETRY_DELAY = 0.005  # seconds between a refusal and the next attempt
# A client yields a call (node, request, arguments, timeout) and gets its outcome, or it yields
# seconds to wait.
Round = Generator[tuple[str, Request, dict[str, Value], float] | float, Any, Any]


class Environment(Protocol):
    """The parts of the simulation that a client uses."""

    now: float
    plan: ClusterPlan
    network: SimulatedNetwork

    def after(self, delay: float, act: Callable[..., None], *args: Any) -> None: ...
    def call(self, node: str, call: Call) -> None: ...


class Caller:
    """One client.

    home: the node that it tests during the recovery. It then makes every request of a round there,
    so it also releases a lock that a client got after its time-out. `answered` and `refused` have
    the names of the requests that have ended so.
    """

    def __init__(
        self,
        name: str,
        simulation: Environment,
        interface: Interface,
        rng: random.Random,
        home: str | None = None,
    ) -> None:
        self.name = name
        self.simulation = simulation
        self.interface = interface
        self.rng = rng
        self.number = 0  # of its latest call
        self.home = home
        self.pause = PAUSE
        self.answered: set[str] = set()
        self.refused: set[str] = set()
        self.written = 0  # new data values so far, which makes each one unique
        self.key_types = [request.arguments.get("key") for request in interface.requests.values()]
        self.seen: dict[str, Value] = {}  # data sort → the value that it last sent or got
        self.node: str | None = None  # the node that it asked last
        self.waits: list[Wait] = []

    def begin(self) -> None:
        self.resume(self._work(), None)

    def resume(self, script: Round, outcome: Outcome | None) -> None:
        """Runs a script up to its next call or pause."""
        try:
            step = script.send(outcome)
        except StopIteration:
            return
        if isinstance(step, float):
            self.simulation.after(step, self.resume, script, None)
            return
        node, request, arguments, timeout = step
        self.number += 1
        answer = partial(self.resume, script)
        key = self.name, self.number
        self.simulation.call(node, Call(key, request, arguments, timeout, answer))

    def _work(self) -> Round:
        while True:
            if self.rng.random() < MOVE:
                self.node = None
            yield from self.play_round()
            yield self.rng.expovariate(1 / self.pause)

    def play_round(self) -> Round:
        """Makes one round of requests. Returns the last one's name, or None unless all succeed.

        The round is given up if its first request is refused. After any other failure it goes on.
        """
        # `drawn` has the value for each argument, by name and type. `result` is the (type, value)
        # of the latest reply that no argument has taken yet.
        drawn: dict[tuple[str, types.Type], Value] = {}
        is_answered = True
        result = None
        for n, group in enumerate(self.interface.workload):
            request = self.interface.requests[self.rng.choice(group)]
            for argument in request.arguments.items():
                if argument not in drawn and result and _fits(result, argument[1]):
                    drawn[argument] = result[1]
                    result = None
                elif argument not in drawn:
                    drawn[argument] = self._draw(argument[1])
            arguments = {name: drawn[name, t] for name, t in request.arguments.items()}
            stays = n > 0 and (is_answered or not self.home)
            status, _, typed = yield from self._call(request, arguments, stays)
            result = typed or result
            is_answered &= status is Status.OK
            if status is Status.REFUSED and n == 0 and not self.home:
                break
        if not is_answered:
            self.node = None
        return request.name if is_answered else None

    def _call(self, request: Request, arguments: dict[str, Value], stays: bool) -> Round:
        """Makes a request, with retries until its timeout, and returns the outcome.

        A refused request is retried. One whose outcome is unknown may have taken effect, so it is
        retried only if it is idempotent, and a later refusal still leaves its outcome unknown.

        stays: the client keeps to its node, instead of trying others.
        """
        simulation = self.simulation
        addresses = simulation.plan.addresses.values()
        nodes = [address.name for address in addresses if address.process == request.process]
        begun = simulation.now
        self.waits.append(wait := Wait(begun))
        if self.home in nodes:
            self.node = self.home
        stays = stays and self.node in nodes
        if self.node not in nodes:
            self.node = self.rng.choice(
                simulation.network.links.list_nearest(self.name, nodes, begun)
            )
        status = Status.REFUSED
        while (left := begun + self.interface.timeout - simulation.now) > 0:
            outcome = yield str(self.node), request, arguments, left
            if outcome.status is Status.OK:
                wait.end, wait.is_answered = simulation.now, True
                # `typed` is the result as (type, value). `_draw` may use it again as an argument,
                # so that a later compare-and-set can succeed.
                if outcome.typed and isinstance(outcome.typed[1], Id):
                    self.seen[outcome.typed[1].sort] = outcome.typed[1]
                self.answered.add(request.name)
                return outcome
            if outcome.status is Status.UNKNOWN:
                status = Status.UNKNOWN
                if not request.idempotent:
                    break
            else:
                self.refused.add(request.name)
            if not stays and self.node == self.home:
                break
            if not stays:
                self.node = self.rng.choice([n for n in nodes if n != self.node] or nodes)
            yield RETRY_DELAY
        wait.end = max(simulation.now, begun + self.interface.timeout)
        return Outcome(status)

    def _draw(self, t: types.Type) -> Value:
        """A random argument. Data is either new, or the last that the client has seen."""
        rng = self.rng
        match t:
            case types.Option(element):
                return None if rng.random() < 0.2 else self._draw(element)
            case types.Sort(name) if name in self.interface.values.data:
                if t in self.key_types:
                    return self.interface.values.read(t, f"key{rng.randrange(SHARED_KEYS) + 1}")
                if name in self.seen and rng.random() < 0.5:
                    return self.seen[name]
                self.written += 1
                self.seen[name] = self.interface.values.read(t, f"{self.name}.{self.written}")
                return self.seen[name]
            case types.Sort(name):
                return Id(name, rng.randrange(min(types.card(t), MAX_RANGE)))
            case types.Int(int(low), int(high)):
                # Of a large range, this takes the stretch of about MAX_RANGE numbers that is
                # nearest to zero.
                low = max(low, min(high - MAX_RANGE, -MAX_RANGE // 2))
                return rng.randint(low, min(high, low + MAX_RANGE))
            case types.Record() if types.is_dict(t):
                entries = dict(self._draw(types.Seq(types.pairs_of(t).elem)))
                return Rec(types.DICT, (frozenset(entries.items()),))
            case types.Record(name, fields):
                return Rec(name, tuple(self._draw(field) for _, field in fields))
            case types.Union(variants):
                return self._draw(rng.choice(variants))
            case types.Tuple(parts):
                return tuple(map(self._draw, parts))
            case types.Seq(element, most) | types.Set(element, most) | types.BagOf(element, most):
                length = rng.randint(0, min(most, 3) if isinstance(most, int) else 3)
                items = [self._draw(element) for _ in range(length)]
                if isinstance(t, types.BagOf):
                    return Bag({item: items.count(item) for item in items})
                return tuple(items) if isinstance(t, types.Seq) else frozenset(items)
            case types.MapOf() if types.is_sparse(t):
                raise UsageError(f"simulated clients cannot draw a `{types.show(t)}`")
            case types.MapOf(key, cell):
                return Map((k, self._draw(cell)) for k in types.values(key))
        return rng.choice(list(islice(types.values(t), MAX_RANGE)))


def _fits(result: tuple[types.Type, Value], wanted: types.Type) -> bool:
    """Can a result, with its type, be passed on as an argument?"""
    t, value = result
    is_alike = t == wanted or (isinstance(t, types.Int) and isinstance(wanted, types.Int))
    return is_alike and not isinstance(t, types.Bool) and types.is_member(value, wanted)
