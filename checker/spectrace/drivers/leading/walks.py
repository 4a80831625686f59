"""Chooses the events of a simulation.

With equal chances for all events, timeouts would keep a protocol from any progress. With prompt
delivery, nothing would go wrong. So a walk goes through periods, each with its own weights: most
links are fast, while some links or all those of one process are nearly cut, as in a partition.
What has waited there arrives in a later period. A crash mostly hits a process that has just changed
its state, since it then has most to lose.

Guided walks work as in ../strategies.py. Their features say how two processes compare, such as "a
leader with a higher term and a shorter log than a follower".
"""

from __future__ import annotations

import random
from collections.abc import Hashable, Iterator, Sequence
from itertools import islice, permutations

from spectrace.core.interface.machine import Value
from spectrace.drivers.graph import AbstractInput, Plan, Situation
from spectrace.drivers.leading.events import Event, Offer
from spectrace.drivers.leading.network import DELIVERY, REDELIVERY
from spectrace.drivers.leading.player import SimulatedBehaviour
from spectrace.drivers.player import Behaviour, Player
from spectrace.drivers.strategies import (
    CASES,
    MIN_COST,
    RESUME_CHANCE,
    RESUMED_LENGTH,
    WEIGHTS,
    Corpus,
    Feature,
    Walker,
)

DEPTH_DIVISORS = (1, 1, 2, 4, 8, 8, 8, 12)  # a walk's length is `depth` divided by one of these
PERIODS = (4, 8, 20, 100)  # the mean steps between two changes of the weights
FAST_WEIGHTS = (0.3, 1.0, 3.0)  # of a link with messages
RARE_FACTOR = 0.1  # for the weights of repeated deliveries, and of crashes that are not aimed
AIMED_CRASH_CHANCE = 0.25
MAX_COMPARED = 5  # processes
CUT_WEIGHT = 0.002
CUT_CHANCES = (0.0, 0.2, 0.3, 0.4)  # for each link, and for each process
REORDER_CHANCES = (0.05, 0.3, 1.0)  # that a link delivers another message than its oldest


class _SimulationWalker(Walker):
    def __init__(self, rng: random.Random, length: int, prefix: Sequence[AbstractInput]) -> None:
        super().__init__(rng, length)
        self._prefix = iter(prefix)
        self._period = rng.choice(PERIODS)
        self._cut_chance = rng.choice(CUT_CHANCES)
        self._reorder_chance = rng.choice(REORDER_CHANCES)
        self._fast = rng.choice(FAST_WEIGHTS)
        self._draws: dict[Hashable, float] = {}  # for each link, process and kind, in this period

    def __call__(self, situation: Situation, is_busy: bool) -> AbstractInput | None:
        repeated = next((x for x in self._prefix if situation.offers(x, is_busy)), None)
        return repeated or super().__call__(situation, is_busy)

    def pick(self, situation: Situation) -> AbstractInput:
        assert isinstance(situation, Offer)
        rng = self.rng
        if rng.random() * self._period < 1:
            self._draws.clear()
        by_kind: dict[Hashable, list[Event]] = {}
        for event in situation.events.values():
            by_kind.setdefault(_find_link(event) or event.signature, []).append(event)
        groups = [x for x in by_kind.values() if not self.is_postponed(x[0])] or [*by_kind.values()]
        for event in (x for group in groups if group[0].name == "crash" for x in group):
            if event.owner == situation.changed and rng.random() < AIMED_CRASH_CHANCE:
                return event
        (group,) = rng.choices(groups, [self._weigh(x[0]) for x in groups])
        if not group[0].envelope:
            return rng.choice(group)
        if group[0].signature is DELIVERY and rng.random() > self._reorder_chance:
            return group[0]
        # Old messages pile up, but the recent ones take a protocol further.
        return group[-1 - int(len(group) * rng.random() ** 2)]

    def _weigh(self, event: Event) -> float:
        if link := _find_link(event):
            is_cut = min(map(self._draw, (link, *link))) < self._cut_chance
            return CUT_WEIGHT if is_cut else self._fast
        weight = WEIGHTS[int(self._draw(event.signature) * len(WEIGHTS))]
        is_rare = event.signature is REDELIVERY or event.name == "crash"
        return weight * RARE_FACTOR if is_rare else weight

    def _draw(self, subject: Hashable) -> float:
        return self._draws.setdefault(subject, self.rng.random())


def _find_link(event: Event) -> tuple[Hashable, Hashable] | None:
    envelope = event.envelope
    return (
        (envelope.sender, envelope.receiver) if envelope and event.signature is DELIVERY else None
    )


def _relate(a: Value, b: Value) -> Hashable:
    """How two processes compare in one variable, without the numbers that grow for ever."""
    if isinstance(a, str | bool) and isinstance(b, str | bool):
        return a, b
    if type(a) is type(b) is tuple:
        return _relate(len(a), len(b)), a[: len(b)] == b[: len(a)]
    return a == b, type(a) is type(b) is int and a < b


def _add_features(corpus: Corpus, behaviour: Behaviour) -> None:
    assert isinstance(behaviour, SimulatedBehaviour)
    reached: dict[Feature, int] = {}
    for position, state in enumerate(behaviour.states):
        maps = [value for value in state.values() if isinstance(value, dict)]
        keys = dict.fromkeys(key for entries in maps for key in entries)
        for p, q in permutations(islice(keys, MAX_COMPARED), 2):
            relations = tuple(_relate(x[p], x[q]) for x in maps if p in x and q in x)
            reached.setdefault((CASES, relations), position)
    corpus.counts.update(reached.keys())
    corpus.add_walk(behaviour.plan, reached)


def play_walks(
    player: Player, rng: random.Random, steps: int, depth: int, is_guided: bool
) -> Iterator[Behaviour]:
    corpus = Corpus(player.graph.spec)
    while steps > 0:
        length = min(steps, depth, max(MIN_COST, depth // rng.choice(DEPTH_DIVISORS)))
        plan = Plan(rng.randrange(len(player.graph.starts)), rng.getrandbits(32))
        if rng.random() < RESUME_CHANCE and (way := corpus.draw_way(rng, seeks_cases=True)):
            plan = way
            length = min(RESUMED_LENGTH, depth - len(way.inputs))
        behaviour = player.play(plan, _SimulationWalker(rng, length, plan.inputs))
        steps -= max(MIN_COST, len(behaviour.plan.inputs))
        yield behaviour
        if is_guided:
            _add_features(corpus, behaviour)
