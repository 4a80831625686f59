"""Draws from the spec which calls a race test (`drive --threads`) makes, and in which threads.

A *scenario* is a random walk in the spec, dealt out to threads. Its *prefix* runs one call at a
time and sets the stage, such as selling all seats but one. The other calls overlap, such as two
that buy a seat. The draw prefers calls with equal arguments that change the state, since others
seldom race.

The threads can take the calls in other orders than the walk did. So `explore` tries all of these in
the spec. A scenario is played only if none leaves the spec's bound or breaks a precondition that
the driver declares, and if each call is enabled in at least one.

In the spec's graph (drivers/graph.py), a `Node` is a state, and an *input* is an action with the
arguments that a caller gives. `graph.expand(node)` maps each enabled input to its *edges*, pairs of
a label and the key of the next state. `label.is_beyond` says that the step leaves the bound, the
spec's constraint on states, and `node.offered` has the inputs that can stay within it. A
`Signature` identifies an action.

An *actor* is the process or user who makes a call. All calls of one actor come from one thread.
The *driver* is the user's class that makes the calls on the real code.
"""

from __future__ import annotations

import random
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import cycle
from typing import Any

from spectrace.drivers.driver import Driver
from spectrace.drivers.graph import AbstractInput, InputGraph, Node
from spectrace.drivers.models.machine import Signature

PREFIX_LENGTHS = (0, 0, 0, 1, 1, 2, 2, 3, 4, 6, 10, 20)
MAX_OVERLAPPING = 8  # calls, unless there are more threads
KEPT_ONE_IN = 8  # of the scenarios in which only the prefix changes the state, one in so many
MAX_DRAWS = 100  # in search of calls that compete
MAX_CONFIGURATIONS = 20_000  # the most pairs of finished calls and state that `explore` visits


@dataclass(frozen=True)
class Scenario:
    """The first `prefix` calls are made one after another. Then each thread makes its others."""

    start: int
    """The position of the initial state."""
    seed: int
    """For the module `random`, which the code may use."""
    calls: tuple[tuple[int, AbstractInput], ...]
    """Pairs of a thread, numbered from 1, and its call."""
    prefix: int
    observes_start: bool = True
    """Does `observe` run after `setup`? That hides the races of what is created on first use."""

    def without(self, *positions: int) -> Scenario:
        calls = tuple(call for i, call in enumerate(self.calls) if i not in positions)
        prefix = self.prefix - sum(i < self.prefix for i in positions)
        return replace(self, calls=calls, prefix=prefix)

    def list_predecessors(self) -> list[int]:
        """Returns for each call a bit set of the calls that end before it begins."""
        return [
            sum(1 << j for j in range(i) if j < self.prefix or self.calls[j][0] == thread)
            for i, (thread, _) in enumerate(self.calls)
        ]


@dataclass
class Orders:
    """What the spec says about all orders of the calls of a scenario.

    If there are too many to explore, the scenario is neither excluded nor valid.
    """

    is_excluded: bool = False
    """Does some order leave the bound or break a precondition?"""
    is_valid: bool = False
    """Does no order do that, and is each call enabled in some order?"""
    disabled: list[Scenario] = field(default_factory=list)
    """Sequences of the calls, in each of which the spec disables the last one."""


class Scenarios:
    """Draws and validates scenarios.

    preconditions: the actions that may be called only where the spec enables them.
    callers: identities, such as users, that count as the actor of a call that has one as an
    argument.
    """

    def __init__(
        self,
        graph: InputGraph,
        threads: int,
        preconditions: set[Signature],
        callers: Sequence[Any],
    ) -> None:
        self._graph = graph
        self._threads = threads
        self._preconditions = preconditions
        self._callers = callers
        self._arguments: dict[AbstractInput, list[Any]] = {}
        # If the driver has an `observe` of its own, only every third scenario runs it at the start.
        self.may_skip_observe = graph.methods.driver.observe is not Driver.observe
        self._observes_start = cycle((True, False, False))

    def draw_competing(self, rng: random.Random, depth: int) -> Scenario | None:
        """Prefers a scenario in which two threads begin with calls that would change the state.

        A spec with status codes also has all the requests that are refused, and those seldom race.
        """
        drawn = (self.draw(rng, depth, writers=2) for _ in range(MAX_DRAWS))
        return next(filter(None, drawn), None) or self.draw(rng, depth)

    def draw(self, rng: random.Random, depth: int, writers: int = 0) -> Scenario | None:
        """Draws a walk in the spec and deals it out to threads; None if not worth playing.

        depth: the longest prefix.
        writers: how many threads must begin the overlap with a call that would change the state.
        """
        graph = self._graph
        start = rng.randrange(len(graph.starts))
        node = first = graph.node(graph.starts[start])
        prefix = min(rng.choice(PREFIX_LENGTHS), depth)
        most = max(self._threads, min(2 * self._threads, MAX_OVERLAPPING))
        # Uneven weights reach states that need one action many times.
        weights = {signature: rng.choice((1, 1, 5)) for signature in graph.spec.actions}
        actors: dict[Any, int] = {}  # the thread of each actor so far
        calls: list[tuple[int, AbstractInput]] = []
        fork = node  # the state after the prefix
        last_change = -1  # the position of the last call that has changed the state
        for position in range(prefix + rng.randint(2, most)):
            if position <= prefix:
                fork = node
            active = sorted({thread for thread, _ in calls[prefix:]})
            # A call that competes with the earlier ones may be disabled after them, like a second
            # purchase of the last seat. So some calls are drawn from the state before the overlap.
            offered = self._list_offered(node, actors, active)
            if rng.random() < 0.3 or not offered:
                offered = self._list_offered(fork, actors, active)
            if not offered:
                break
            input = self._pick(rng, offered, weights, calls)
            # Choose the thread. `active` are those that already have a call after the prefix.
            if (actor := self._find_actor(input)) is not None:
                thread = actors.setdefault(actor, len(actors) + 1)
            elif 0 < position < prefix and rng.random() < 0.7:  # changing threads is slow
                thread = calls[-1][0]
            elif len(active) == self._threads:
                thread = rng.choice(active)
            else:  # the second call that may overlap gets another thread than the first
                thread = rng.choice([n for n in range(1, self._threads + 1) if [n] != active])
            calls.append((thread, input))
            # The walk follows the call if it can, and otherwise stays in its state.
            if edges := [e for e in graph.expand(node).get(input, ()) if not e[0].is_beyond]:
                before, node = node, graph.node(rng.choice(edges)[1])
                last_change = last_change if node is before else position
        if len(calls) < prefix + 2:  # the walk has reached an end
            prefix = rng.randrange(max(len(calls) - 1, 1))
        if writers and self._count_writers(fork, calls[prefix:]) < writers:
            return None
        seed = rng.getrandbits(32)
        # If only the prefix changes the state, most such scenarios are dropped: once the last seat
        # is sold, few races are left. The low bits of the seed serve as the dice.
        if 0 <= last_change < prefix:
            seed, remainder = divmod(seed, KEPT_ONE_IN)
            if remainder:
                return None
        scenario = Scenario(start, seed, tuple(calls), prefix)
        # Drop calls from the end until the scenario is valid, or nothing overlaps any more.
        while 1 < len({thread for thread, _ in scenario.calls[prefix:]}) <= self._threads:
            if self.explore(scenario, [first]).is_valid:
                observes = next(self._observes_start) or not self.may_skip_observe
                return replace(scenario, observes_start=observes)
            scenario = scenario.without(len(scenario.calls) - 1)
        return None

    def _count_writers(self, node: Node, calls: Sequence[tuple[int, AbstractInput]]) -> int:
        """Counts the threads whose first call would change the state `node`."""
        edges = self._graph.expand(node)
        # In a dict the last value of a key wins, so this keeps the first call of each thread.
        first_calls = dict(reversed(calls)).values()
        return sum(any(key != node.key for _, key in edges.get(x, ())) for x in first_calls)

    def _list_offered(
        self, node: Node, actors: dict[Any, int], active: Sequence[int]
    ) -> Sequence[AbstractInput]:
        """Returns the inputs at `node` that need no more threads than there are.

        active: the threads whose calls may overlap so far.
        """
        self._graph.expand(node)
        if len(active) < self._threads:
            return node.offered
        allowed = [None, *(actor for actor, thread in actors.items() if thread in active)]
        return [input for input in node.offered if self._find_actor(input) in allowed]

    def _pick(
        self,
        rng: random.Random,
        offered: Sequence[AbstractInput],
        weights: dict[Any, int],
        calls: Sequence[tuple[int, AbstractInput]],
    ) -> AbstractInput:
        """Draws an action by its weight, and then one of its offered inputs."""
        signatures = list(dict.fromkeys(input.signature for input in offered))
        (signature,) = rng.choices(signatures, [weights[s] for s in signatures])
        own = [input for input in offered if input.signature is signature]
        if calls and rng.random() < 0.6:  # races need calls about the same thing
            earlier = self._list_arguments(rng.choice(calls[-3:])[1])
            own = [s for s in own if any(x in earlier for x in self._list_arguments(s))] or own
        return rng.choice(own)

    def _list_arguments(self, input: AbstractInput) -> list[Any]:
        if input not in self._arguments:
            assert input.label
            names = self._graph.methods.list_given(input.label.signature)
            given = [input.label.values[name] for name in names if name in input.label.values]
            self._arguments[input] = [shape.to_plain(value) for value, shape in given]
        return self._arguments[input]

    def _find_actor(self, input: AbstractInput) -> Any:
        """Returns who makes a call: its process, or an argument among `callers`, or None."""
        assert input.label
        if input.label.signature.has_identity:
            return input.label.signature.process, input.label.actor
        return next((x for x in self._list_arguments(input) if x in self._callers), None)

    def explore(self, scenario: Scenario, starts: Sequence[Node]) -> Orders:
        """Takes the calls in the spec, in every order that their threads allow, from each of
        `starts`.

        A call that is disabled at some point is noted in `disabled`, and that order is not
        continued.
        """
        graph = self._graph
        predecessors = scenario.list_predecessors()
        orders = Orders()
        enabled = set()
        # For each bit set of finished calls and state, one sequence of calls that leads there.
        ways: dict[tuple[int, Node], tuple[tuple[int, AbstractInput], ...]]
        ways = {(0, node): () for node in starts}
        queue = list(ways)
        for done, node in queue:
            for i in list_next(done, predecessors):
                way = (*ways[done, node], scenario.calls[i])
                input = scenario.calls[i][1]
                edges = graph.expand(node).get(input, ())
                if edges:
                    enabled.add(i)
                elif input.signature in self._preconditions:
                    return Orders(is_excluded=True)
                else:
                    orders.disabled.append(replace(scenario, calls=way, prefix=len(way)))
                for label, target in edges:
                    if label.is_beyond:
                        return Orders(is_excluded=True)
                    if len(queue) > MAX_CONFIGURATIONS:
                        return orders
                    following = (done | 1 << i, graph.node(target))
                    if following not in ways:
                        ways[following] = way
                        queue.append(following)
        orders.is_valid = len(enabled) == len(scenario.calls)
        return orders

    def find_inputs(self, start: int, texts: Sequence[str]) -> list[AbstractInput] | None:
        """Returns the calls of a saved failure by their texts; None if the spec lacks one."""
        graph = self._graph
        found: dict[str, AbstractInput] = {}
        nodes = {graph.node(graph.starts[start])}
        for _ in texts:
            steps = [x for node in nodes for x in graph.expand(node).items() if x[0].text in texts]
            found |= {input.text: input for input, _ in steps}
            if found.keys() == set(texts):
                return [found[text] for text in texts]
            nodes = {graph.node(key) for _, edges in steps for m, key in edges if not m.is_beyond}
        return None if texts else []


def list_next(done: int, predecessors: Sequence[int]) -> list[int]:
    """Returns the calls, by index, that are not in the bit set `done` but may come next."""
    left = ~done
    return [i for i, earlier in enumerate(predecessors) if left >> i & 1 and not earlier & left]
