"""Samples reachable states by random walks on the generated Python code of an instance.

Each walk has its own weights for the actions and processes, so that some messages come very late.
Most walks begin where an earlier one has taken a rare kind of step, or has reached a rare
*outline*: the flags and phases that occur, and the kinds of message in transit.
"""

from __future__ import annotations

from collections import defaultdict
from functools import cache, lru_cache, partial
from itertools import islice, product
from random import Random

from spectrace.core.interface.spec import (
    Bag,
    CompiledAction,
    CompiledInstance,
    EvaluationError,
    Instance,
    Rec,
    State,
    Value,
    initial_states,
    types,
)
from spectrace.proofs.lemmas.messages.terms import INSTANCE, Snapshot
from spectrace.proofs.lemmas.messages.variables import name_entry
from spectrace.proofs.lemmas.search import Violated
from spectrace.proofs.smt.induction import CAPACITY_ERRORS

WALK_TRIES = 300  # of actions, in one walk
START_TRIES = 3  # what the start of a walk counts as
MAX_IDLE_WALKS = 60  # in a row without a new state, after which sampling ends
MAX_STATES = 2500  # in one sample
MAX_TRIES = 35_000
WEIGHTS = (0.02, 0.2, 1, 1, 1, 4)
FRESH_SHARE = 0.2  # of the walks begin in an initial state
OUTLINE_SHARE = 0.6  # of the others begin in a state with a rare outline
REPEATABLE = ("crash", "loss", "duplication")
FAULT_WEIGHTS = (0, 0.05, 0.3)  # factors for all faults of a walk
MAX_OUTCOMES = 60  # of an action, from which one is drawn
# A walk ends beyond these, since the tables grow with a power of them.
MAX_IN_TRANSIT = 14
MAX_SENT = 60  # in a network that keeps all messages
MAX_GROWTH = 9  # items of a collection, beyond those of the longest initial one


def flatten(instance: Instance, message: Rec, position: Value) -> tuple[Value, ...]:
    """Returns a stored message as (*fields, receiver, sender, position)."""
    kind = instance.messages[message.name]
    width = len(kind.payload.fields)
    receiver = message.values[width] if kind.to else None
    return *message.values[:width], receiver, message.values[-1] if kind.sender else None, position


def _group_messages(instance: Instance, network: Value) -> Snapshot:
    if isinstance(network, Bag):
        placed = [(0, x) for x in network for _ in range(network[x])]
    elif isinstance(network, frozenset):
        placed = [(0, x) for x in sorted(network, key=_spell)]
    else:
        placed = [x for row in network.values() for queue in row.values() for x in enumerate(queue)]
    groups: Snapshot = defaultdict(tuple)
    for position, message in placed:
        groups[name_entry(message.name)] += (flatten(instance, message, position),)
    return groups


_spell = lru_cache(4096)(repr)  # for an order that does not depend on Python's hash seed


def _outline(value: Value) -> object:
    """Reduces a value to its flags and phases."""
    if isinstance(value, dict):
        return frozenset(_outline(x) for x in value.values())
    return value if isinstance(value, str | None) else bool(value)


def _measure(value: Value) -> int:
    """Returns the length of the longest collection in a variable."""
    if isinstance(value, dict):
        return max(map(_measure, value.values()), default=0)
    return len(value) if isinstance(value, tuple | frozenset) else 0


class Walker:
    """Samples the instance with this number."""

    def __init__(self, instance: Instance, number: int) -> None:
        self.number = number
        self.instance = instance
        self.code = CompiledInstance(instance)
        self.random = Random(0)
        self.tries = 0
        self.networks = {kind.var for kind in instance.messages.values()}
        self._budgets = [
            name for name, x in instance.vars.items() if x.hidden and isinstance(x.type, types.Int)
        ]
        self.states: dict[tuple[Value, ...], State] = {}
        self._by_effect: dict[tuple[object, ...], list[State]] = defaultdict(list)
        self._by_outline: dict[tuple[object, ...], list[State]] = defaultdict(list)
        self._outline = cache(_outline)
        self._measure = cache(_measure)
        self._max_items = 0
        self._claims = [
            x.holds
            for x in self.code.predicates
            if x.property.kind in ("invariant", "lemma", "step")
        ]
        self._moves: list[tuple[CompiledAction, dict[str, Value]]] = []
        for step in self.code.steps:
            process = dict(step.action.params).get("self")
            givens = [{"self": x} for x in types.values(process)] if process else [{}]
            self._moves += [(step, given) for given in givens]
        received = (step.action.receive for step, _ in self._moves)
        self._needs = [x and name_entry(x.message) for x in received]
        self.group = cache(partial(_group_messages, instance))

    def sample(self) -> list[Snapshot]:
        """Returns states that it has not returned before. Raises Violated."""
        first = len(self.states)
        self.tries = idle = 0
        while self.tries < MAX_TRIES and idle < MAX_IDLE_WALKS:
            known = len(self.states)
            if known - first >= MAX_STATES:
                break
            try:
                self._walk()
            except EvaluationError as error:
                raise Violated(self.instance) from error
            idle = idle + 1 if len(self.states) == known else 0
        common = {**self.instance.sizes, INSTANCE: self.number}
        common |= {name_entry(x): () for x in self.instance.messages}
        snapshots = [common | state for state in islice(self.states.values(), first, None)]
        for network, snapshot in product(self.networks, snapshots):
            snapshot.update(self.group(snapshot[network]))
        return snapshots

    def _walk(self) -> None:
        random = self.random
        self.tries += START_TRIES
        state = self._choose_start()
        if state is None or not self._moves:
            return
        self.states.setdefault(tuple(state.values()), state)
        factors = dict.fromkeys((*REPEATABLE, "stop"), random.choice(FAULT_WEIGHTS))
        factors |= {"handler": 3, "duplication": 10 * factors["duplication"]}
        weights = [random.choice(WEIGHTS) * factors.get(x.action.kind, 1) for x, _ in self._moves]
        left = self._mask(weights, state)  # without the moves that have failed in this state
        for _ in range(WALK_TRIES):
            if not any(left):
                return
            (move,) = random.choices(range(len(left)), left)
            self.tries += 1
            if after := self._take(state, *self._moves[move]):
                state, left = after, self._mask(weights, after)
            else:
                left[move] = 0

    def _choose_start(self) -> State | None:
        random = self.random
        if self._by_effect and random.random() > FRESH_SHARE:
            if random.random() < OUTLINE_SHARE:
                drawn = random.choices(list(self._by_outline.values()), k=4)
                return random.choice(min(drawn, key=len))
            return random.choice(random.choice(list(self._by_effect.values())))
        starts = initial_states(self.instance, lambda _, __, xs: xs and [random.choice(xs)])
        return next(starts, None)

    def _mask(self, weights: list[float], state: State) -> list[float]:
        """Returns the weights, with 0 for each handler that has no message; none to end a walk."""
        waiting: set[object] = {None}
        total = 0
        for network in self.networks:
            for name, messages in self.group(state[network]).items():
                total += len(messages)
                waiting.add(name)
        longest = max((self._measure(state[x]) for x in state if x not in self.networks), default=0)
        self._max_items = self._max_items or longest + MAX_GROWTH
        if (
            total > (MAX_SENT if self.instance.network == "set" else MAX_IN_TRANSIT)
            or longest > self._max_items
        ):
            return []
        return [x if name in waiting else 0 for x, name in zip(weights, self._needs, strict=True)]

    def _take(self, state: State, step: CompiledAction, given: dict[str, Value]) -> State | None:
        """Returns a random successor by this action that differs from the state."""
        messages: list[Value] = [None]
        if receive := step.action.receive:
            kind = self.instance.messages[receive.message]
            messages = self.code.deliverable_messages(kind, state, given.get("self"))
            if len(messages) > 1:
                messages.sort(key=_spell)
                self.random.shuffle(messages)
        for message in messages:
            outcomes = []
            for *_, result in islice(self.code.run_all(step, state, given, message), MAX_OUTCOMES):
                self.tries += 1
                if isinstance(result, EvaluationError):
                    if result.kind not in CAPACITY_ERRORS:
                        raise result
                elif not isinstance(result, int) and result[0] != state:
                    outcomes.append(result)
            if outcomes:
                return self._record(state, step, *self.random.choice(outcomes))
        return None

    def _record(self, before: State, step: CompiledAction, after: State, sent: list[Rec]) -> State:
        if step.action.kind in REPEATABLE:  # these happen any number of times
            after |= {name: before[name] for name in self._budgets}
        if self.states.setdefault(tuple(after.values()), after) is after:
            if not all(holds(before, after, None) for holds in self._claims):
                raise Violated(self.instance)
            changes = (before[name] is after[name] for name in step.writes)
            self._by_effect[id(step), *changes, *(x.name for x in sent[:1])].append(after)
            outline = (
                frozenset(self.group(x)) if name in self.networks else self._outline(x)
                for name, x in after.items()
            )
            self._by_outline[tuple(outline)].append(after)
        return after
