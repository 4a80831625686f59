"""Chooses the behaviours: random walks, a tour of all transitions, and guided walks.

Each strategy yields the behaviours that it has played; the caller stops at the first failure.

The tour has no plan, since code that makes choices or takes steps by itself would leave a
precomputed path at once. It is a breadth-first search over the situations that the code has
reached.
"""

from __future__ import annotations

import random
from collections import deque
from collections.abc import Callable, Hashable, Iterator, Sequence, Sized
from functools import lru_cache
from typing import Any

from spectrace.drivers.graph import TURN, AbstractInput, Plan, Situation
from spectrace.drivers.models.machine import Label, Signature
from spectrace.drivers.models.shapes import Value
from spectrace.drivers.player import Behaviour, Player

MIN_COST = 10  # a shorter behaviour counts as this many steps, for its setup
DEPTH_DIVISORS = (16, 8, 8, 4, 4, 2, 1)  # most walks are short
WEIGHTS = (0.02, 0.15, 1.0, 1.0)  # of the kinds of steps in a biased walk
TURN_CHANCES = (0.2, 0.5, 0.8)
MAX_NEARBY = 40  # situations in which the tour looks for a new step, before it starts over
MAX_STORED_EDGES = 600_000  # in a graph that is too large for the tour
RESUME_CHANCE = 0.8  # that a guided walk begins like one that has found something new
NEW_LABEL = -1  # in place of the number of a variable with a new value
REFUSAL_FACTOR = 4  # behaviours are repeated with at most this many times their steps
RARE_CHANCE = 0.25  # that a guided walk takes the rarest step, if none is new


class Walker:
    """Draws the steps of one walk: first a kind of step, then one of this kind.

    Half of the walks prefer some kinds and avoid others (Groce et al., *Swarm testing*, 2012).
    That fills queues, and saves a budget of faults for later.
    """

    def __init__(self, rng: random.Random, length: int) -> None:
        self.rng = rng
        self.left = length
        self.is_biased = rng.random() < 0.5
        self.turn_chance = rng.choice(TURN_CHANCES)
        self._weights: dict[Signature | None, float] = {}

    def __call__(self, situation: Situation, is_busy: bool) -> AbstractInput | None:
        if self.left <= 0:
            return None
        self.left -= 1
        if is_busy and (not situation.inputs or self.rng.random() < self.turn_chance):
            return TURN
        return self.pick(situation) if situation.inputs else None

    def pick(self, situation: Situation) -> AbstractInput:
        group = self.pick_group(situation)
        return group[int(self.rng.random() * len(group))]

    def pick_group(self, situation: Situation) -> list[AbstractInput]:
        groups = situation.groups
        if groups is None:
            groups = situation.groups = _group_by_signature(situation.inputs)
        draw = self.rng.random
        if not self.is_biased:
            return groups[int(draw() * len(groups))]
        chosen = groups[0]
        total = 0.0
        for group in groups:  # a weighted draw in one pass
            signature = group[0].signature
            weight = self._weights.get(signature) or self._draw_weight(signature)
            total += weight
            if draw() * total < weight:
                chosen = group
        return chosen

    def _draw_weight(self, signature: Signature | None) -> float:
        self._weights[signature] = self.rng.choice(WEIGHTS)
        return self._weights[signature]


@lru_cache(maxsize=4096)  # many states offer the same inputs
def _group_by_signature(inputs: tuple[AbstractInput, ...]) -> list[list[AbstractInput]]:
    """All refused inputs are one group, so that they do not keep a walk from its progress."""
    groups: dict[Signature | None, list[AbstractInput]] = {}
    for input in inputs:
        groups.setdefault(None if input.is_refused else input.signature, []).append(input)
    return list(groups.values())


class Strategies:
    """The strategies for one player. `depth`: the length of the longest walk."""

    def __init__(self, player: Player, seed: int, depth: int) -> None:
        self.player = player
        self.graph = player.graph
        self.rng = random.Random(seed)
        self.depth = depth
        self.is_tour_complete = False
        self._reached: list[Situation] = []

    def _draw_start(self) -> Plan:
        return Plan(self.rng.randrange(len(self.graph.starts)), self.rng.getrandbits(32))

    def _draw_length(self) -> int:
        least = min(self.depth, MIN_COST)
        return max(least, self.depth // self.rng.choice(DEPTH_DIVISORS))

    def _note_origins(self, behaviour: Behaviour) -> Behaviour:
        for length, situation in enumerate(behaviour.situations):
            if situation.origin is None:
                situation.origin = (behaviour.plan, length)
                self._reached.append(situation)
        return behaviour

    def _limit_memory(self) -> None:
        if self.graph.stored_edges > MAX_STORED_EDGES:
            self.graph.forget_steps()
            self._reached.clear()

    def play_walks(self, steps: int) -> Iterator[Behaviour]:
        while steps > 0:
            walker = Walker(self.rng, min(steps, self._draw_length()))
            behaviour = self.player.play(self._draw_start(), walker)
            steps -= max(MIN_COST, len(behaviour.plan.inputs))
            yield self._note_origins(behaviour)
            self._limit_memory()

    # refused inputs

    def play_refusals(self, plans: Sequence[Plan], steps: int) -> Iterator[Behaviour]:
        """Repeats behaviours, and gives each refused input in each state of its process.

        The walks that follow show what such an input does to variables that are not observed.
        """
        player = self.player
        player.offers_refused = True
        limit = player.steps + REFUSAL_FACTOR * steps
        for plan in plans:
            limit += REFUSAL_FACTOR * len(plan.inputs)
            yield from self._repeat_with_refusals(plan, limit)
        yield from self.play_walks(steps // REFUSAL_FACTOR)
        player.offers_refused = False

    def _repeat_with_refusals(self, plan: Plan, limit: int) -> Iterator[Behaviour]:
        """limit: the player's number of steps from which on nothing is added."""
        player = self.player
        refusals = player.refusals
        assert refusals

        def choose(situation: Situation, is_busy: bool) -> AbstractInput | None:
            if player.steps < limit and (new := refusals.pick_new(situation, self.rng)):
                return new
            return route.popleft() if route and situation.offers(route[0], is_busy) else None

        while player.steps < limit:
            route = deque(plan.inputs)
            behaviour = player.play(plan, choose)
            yield behaviour
            self._limit_memory()
            given = [input for input in behaviour.plan.inputs if input.is_refused]
            # A timer or a copy that has come early is missing in the later states, so these need
            # another round. Only a set network can deliver the same message again.
            can_recur = self.graph.spec.network == "set" and all(x.receipt for x in given)
            if not given or (can_recur and not route):
                return

    # the tour

    def play_tour(self) -> Iterator[Behaviour]:
        """Tries every input in every situation that the code reaches, the nearest first."""
        parents: dict[Situation, tuple[Situation, AbstractInput] | int] = {}
        queue: deque[Situation] = deque()
        decided: set[Hashable] = set()
        for start, key in enumerate(self.graph.starts):
            if key in decided:
                continue
            behaviour = self._extend(Plan(start, self.rng.getrandbits(32)))
            yield behaviour
            decided.update(node.key for node in behaviour.starts)
            if behaviour.situations and behaviour.situations[0] not in parents:
                parents[behaviour.situations[0]] = start
                queue.append(behaviour.situations[0])
        while queue:
            situation = queue.popleft()
            while situation.untried:
                tried = len(situation.results)
                yield self._extend(self._plan_shortest_way(situation, parents))
                if len(situation.results) == tried:
                    break  # the code has gone another way
            for input, target in situation.results.items():
                if target is not None and target not in parents:
                    parents[target] = (situation, input)
                    queue.append(target)
        yield from self._revisit()
        self.is_tour_complete = not any(situation.untried for situation in self._reached)

    def _plan_shortest_way(
        self, situation: Situation, parents: dict[Situation, tuple[Situation, AbstractInput] | int]
    ) -> Plan:
        inputs = []
        parent = parents[situation]
        while not isinstance(parent, int):
            inputs.append(parent[1])
            parent = parents[parent[0]]
        return Plan(parent, self.rng.getrandbits(32), inputs[::-1])

    def _revisit(self) -> Iterator[Behaviour]:
        """Repeats the very behaviours that led to what is left.

        The shortest way does not lead there if the code decides by chance or by private state.
        """
        abandoned = set()
        while left := [s for s in self._reached if s not in abandoned and s.untried]:
            for situation in left:
                assert situation.origin is not None
                plan, length = situation.origin
                while situation.untried and situation not in abandoned:
                    tried = len(situation.results)
                    yield self._extend(Plan(plan.start, plan.seed, plan.inputs[:length]))
                    if len(situation.results) == tried:
                        abandoned.add(situation)

    def _extend(self, plan: Plan) -> Behaviour:
        """Plays a plan, and goes on as long as untried steps are near."""
        route = deque(plan.inputs)
        left = 2 * len(route) + self.depth
        rng = self.rng

        def choose(situation: Situation, is_busy: bool) -> AbstractInput | None:
            nonlocal left
            left -= 1
            if route:
                input = route.popleft()
                if situation.offers(input, is_busy):
                    return input
                route.clear()
            if left < 0:
                return None
            if untried := situation.untried:
                return untried[int(rng.random() * len(untried))]
            if is_busy:
                return TURN
            route.extend(_find_nearby(situation))
            return route.popleft() if route else None

        return self._note_origins(self.player.play(plan, choose))

    # large graphs

    def play_guided_walks(self, steps: int) -> Iterator[Behaviour]:
        """Walks that prefer new steps. Most of them go on from a new label or value of another."""
        seen = _Seen([v.read for v in self.graph.spec.variables.values() if not v.is_hidden])
        # By the variable with the new value, so that one with many values does not hide the others.
        corpus: dict[int, list[tuple[Plan, int]]] = {}
        rng = self.rng
        while steps > 0:
            plan = self._draw_start()
            length = min(steps, self._draw_length())
            if corpus and rng.random() < RESUME_CHANCE:
                entries = rng.choice(list(corpus.values()))
                earlier, end = entries[-1 - int(len(entries) * rng.random() ** 4)]  # a recent one
                plan = Plan(earlier.start, earlier.seed, earlier.inputs[:end])
                length = min(length, 2 * MIN_COST)
            walker = _GuidedWalker(rng, length, seen, plan.inputs)
            behaviour = self.player.play(plan, walker)
            for source, end in walker.discoveries.items():
                corpus.setdefault(source, []).append((behaviour.plan, end))
            steps -= max(MIN_COST, len(behaviour.plan.inputs))
            yield behaviour
            self._limit_memory()


def _find_nearby(start: Situation) -> list[AbstractInput]:
    """A short way to a situation with an untried input; empty if none is near."""
    ways: dict[Situation, list[AbstractInput]] = {start: []}
    queue = [start]
    for situation in queue:
        for input, target in situation.results.items():
            if target is None or target in ways:
                continue
            ways[target] = [*ways[situation], input]
            if len(target.results) < len(target.inputs):
                return ways[target]
            queue.append(target)
        if len(queue) > MAX_NEARBY:
            break
    return []


class _Seen:
    """What the guided walks have met so far."""

    def __init__(self, readers: Sequence[Callable[[Any], Value]]) -> None:
        self.readers = readers
        self.counts: dict[Hashable, int] = {}
        """How often each label and each effect was chosen."""
        self._features: set[Hashable] = set()

    def add_values(self, key: Hashable) -> Iterator[int]:
        """The variables that have a new value or entry. Of a collection, only the size counts."""
        for number, read in enumerate(self.readers):
            before = len(self._features)
            value = read(key)
            for part in value.values() if isinstance(value, dict) else (value,):
                if isinstance(part, int | str):
                    self._features.add((number, part))
                elif isinstance(part, Sized):
                    self._features.add((number, "size", len(part)))
            if len(self._features) > before:
                yield number


class _GuidedWalker(Walker):
    """Prefers a new way through an action, then a new label, then a new transition."""

    def __init__(
        self, rng: random.Random, length: int, seen: _Seen, prefix: Sequence[AbstractInput]
    ) -> None:
        super().__init__(rng, length)
        self.seen = seen
        self.counts = seen.counts
        self.prefix = deque(prefix)
        self.taken = 0
        self.discoveries: dict[int, int] = {}
        """The length of the walk at the last new label, and each variable's last new value."""

    def __call__(self, situation: Situation, is_busy: bool) -> AbstractInput | None:
        if not situation.results:
            for number in self.seen.add_values(situation.nodes[0].key):
                self.discoveries[number] = self.taken
        self.taken += 1
        if self.prefix:
            input = self.prefix.popleft()
            if situation.offers(input, is_busy):
                return input
            self.prefix.clear()
        return super().__call__(situation, is_busy)

    def pick(self, situation: Situation) -> AbstractInput:
        inputs = situation.nodes[0].inputs
        assert inputs is not None
        counts = self.counts
        rng = self.rng
        labels = [(inputs[input][0][0], input) for input in situation.inputs]
        new = [pair for pair in labels if pair[0] not in counts]
        if new or rng.random() < RARE_CHANCE:
            candidates = new or labels
            rng.shuffle(candidates)
            _, input = min(candidates, key=lambda pair: counts.get(pair[0].effect, 0))
        else:
            group = self.pick_group(situation)
            input = rng.choice([x for x in group if x not in situation.results] or group)
        self._count(inputs[input][0][0])
        return input

    def _count(self, label: Label) -> None:
        if label not in self.counts:
            self.counts[label] = 1
            self.discoveries[NEW_LABEL] = self.taken
        self.counts[label.effect] = self.counts.get(label.effect, 0) + 1
