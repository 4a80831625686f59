"""Samples reachable states by random walks on the generated Python code of an instance.

Each walk has its own weights for the actions and processes, so that some messages come very late.
Most walks begin where an earlier one has taken a rare kind of step, or has reached a rare
*outline*: the flags and phases that occur, and the kinds of message in transit. So once
one walk has had two leaders, many others go on from there.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from functools import cache, partial
from itertools import islice, product
from random import Random
from typing import NamedTuple

from spectrace.core.interface.spec import (
    Bag,
    Binder,
    CompiledAction,
    CompiledInstance,
    EvaluationError,
    Instance,
    Rec,
    State,
    Value,
    types,
)
from spectrace.proofs.lemmas.starts import draw_initial_states
from spectrace.proofs.lemmas.terms import INSTANCE, PARENT, Snapshot, list_fields
from spectrace.proofs.lemmas.variables import list_identities, list_stored, name_entry, spell
from spectrace.proofs.smt import work
from spectrace.proofs.smt.induction import CAPACITY_ERRORS

WALK_STEPS = 100  # enough for a few rounds of a protocol; later walks continue earlier ones
PATIENCE = 12  # steps without a new state, after which a walk is taken to go in circles
# Work is counted in tries of an action, so that a sample does not depend on the clock.
STEP_TRIES = 8  # what a step costs beside these
START_TRIES = 30  # and the start of a walk
MAX_IDLE_WALKS = 60  # in a row without a new state, after which sampling ends
IS_COMMON = "#common"  # in a snapshot: an earlier one has the same outline
MAX_STATES = 2500  # in one sample
MAX_TRIES = 90_000  # for one sample; either takes about a quarter of a second
USUAL_ACTIONS = 12  # with more, each step takes more tries, and so a sample gets more
WEIGHTS = (0.02, 0.2, 1, 1, 1, 4)  # of an action: most are normal, and a few almost stand still
PACES = (0.1, 1, 1)  # likewise for a process
FAIRNESS = (0, 1)  # how much a walk prefers the actions that have seldom been taken
FRESH_SHARE = 0.2  # of the walks begin in an initial state
OUTLINE_SHARE = 0.6  # of the others begin in a state with a rare outline
CANDIDATES = 4  # outlines that are drawn, of which the rarest is taken
# A walk that begins with the highest ballot is soon over. So some prefer small numbers.
FRUGAL_SHARE = 0.6
DISORDER = 1.5  # the noise on these numbers, so that neighbours are sometimes swapped
ORDERS = 8  # of an action's arguments, which are drawn beforehand
REPEATABLE = ("crash", "loss", "duplication")
FAULT_WEIGHTS = (0, 0.05, 0.3)  # factors for all faults of a walk
MAX_ARGUMENTS = 2000  # of an action; of more, so many are drawn once
MAX_VALUES = 100_000  # of one parameter
MAX_CONNECTIONS = 6
MAX_OUTCOMES = 150  # tries, before an action counts as disabled
# A walk ends beyond these, since the tables grow with a power of them.
MAX_IN_TRANSIT = 14
MAX_SENT = 60  # in a network that keeps all messages
MAX_RECORDS = 30  # in a set with several kinds of record
MAX_GROWTH = 9  # items of a collection, beyond those of the longest initial one


class Violated(Exception):
    """A sampled state violates a property, so no lemma can help."""

    def __init__(self, instance: Instance, last: Snapshot | None) -> None:
        super().__init__()
        self.instance = instance
        path = [last] if last else []
        while path and PARENT in path[-1]:
            path.append(path[-1][PARENT])
        self.states = [{name: x[name] for name in instance.vars} for x in reversed(path)]


class _Move(NamedTuple):
    """An action of one process, with the possible values of all its parameters."""

    step: CompiledAction
    process: Value
    arguments: list[tuple[Value, ...]]
    ascending: list[list[tuple[Value, ...]]]  # the same in a few orders, with small numbers first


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
        placed = [(0, x) for x in sorted(network, key=spell)]
    else:
        placed = [x for row in network.values() for queue in row.values() for x in enumerate(queue)]
    groups: Snapshot = defaultdict(tuple)
    for position, message in placed:
        groups[name_entry(message.name)] += (flatten(instance, message, position),)
    return groups


def _outline(value: Value) -> object:
    """Reduces a value to its flags and phases, and to whether each occurs once or more often."""
    if isinstance(value, dict):
        counts = Counter(map(_outline, value.values()))
        return frozenset((x, count > 1) for x, count in counts.items())
    if isinstance(value, frozenset) and all(isinstance(x, tuple) for x in value):
        # For each field of each kind of record: has it several values, such as two proposals?
        cells = {(getattr(x, "name", ""), *f) for x in value for f in enumerate(list_fields(x))}
        return frozenset((x, count > 1) for x, count in Counter(x[:2] for x in cells).items())
    if isinstance(value, frozenset):
        return bool(value), len(value) > 1
    return value if isinstance(value, str | None) else bool(value)


def _find_largest(value: Value) -> int:
    """Returns the largest number in a record or tuple."""
    if type(value) in (tuple, Rec):
        return max(map(_find_largest, list_fields(value)), default=0)
    return value if type(value) is int else 0


def measure(value: Value) -> int:
    """Returns the length of the longest collection in a variable."""
    if isinstance(value, dict):
        return max(map(measure, value.values()), default=0)
    return len(value) if isinstance(value, tuple | frozenset) else 0


class Walker:
    """Samples the instance with this number.

    repeats_faults: faults happen any number of times, as a proof for any size assumes.
    checks: a violation or an evaluation error raises Violated.
    """

    def __init__(
        self, instance: Instance, number: int, repeats_faults: bool = True, checks: bool = True
    ) -> None:
        self.repeats_faults = repeats_faults
        self.checks = checks
        self.number = number
        self.instance = instance
        self.code = CompiledInstance(instance)
        self.random = Random(0)
        self._starts = draw_initial_states(instance, self.random)
        self.tries = 0
        self._current: State | None = None
        self.networks = {kind.var for kind in instance.messages.values()}
        self._budgets = [
            name for name, x in instance.vars.items() if x.hidden and isinstance(x.type, types.Int)
        ]
        self.states: dict[tuple[Value, ...], State] = {}
        self._by_effect: dict[tuple[object, ...], list[State]] = defaultdict(list)
        self._by_outline: dict[object, list[State]] = defaultdict(list)
        self._by_variable: dict[str, dict[object, list[State]]] = defaultdict(dict)  # its outlines
        self._taken: Counter[int] = Counter()  # by the id of the action
        self._outline = cache(_outline)
        self._find_largest = cache(_find_largest)
        self._is_frugal = False
        self._measure = cache(measure)
        self._snapshots: dict[int, Snapshot] = {}  # by the ids of the states
        self._possible: dict[int, list[int]] = {}  # likewise, the moves that have not failed
        self._common = {**instance.sizes, INSTANCE: number}
        self._common |= {name_entry(x): () for x in instance.messages}
        self._max_items: dict[str, int] = {}
        self._claims = [
            x for x in self.code.predicates if x.property.kind in ("invariant", "lemma", "step")
        ]
        self._moves = [x for step in self.code.steps for x in self._list_moves(step)]
        received = (x.step.action.receive for x in self._moves)
        self._needs = [x and name_entry(x.message) for x in received]
        self.group = cache(partial(_group_messages, instance))

    def _list_moves(self, step: CompiledAction) -> Iterator[_Move]:
        params = step.action.params
        domains = [list(islice(types.values(t), MAX_VALUES)) for _, t in params]
        if step.action.numbers:  # only the first connections are ever in use
            domains[-1] = domains[-1][:MAX_CONNECTIONS]
        arguments = list(islice(product(*domains), MAX_ARGUMENTS))
        if len(arguments) == MAX_ARGUMENTS:
            arguments = [tuple(map(self.random.choice, domains)) for _ in arguments]
        self.random.shuffle(arguments)
        # In a spec without processes, the first identity among the parameters stands for one.
        actors = [i for i, (name, _) in enumerate(params) if name == "self"]
        if not self.instance.model.processes:
            binder = Binder(self.instance.model, self.instance.sizes)
            identities = list(map(binder.type, list_identities(self.instance.model)))
            actors = [i for i, (_, t) in enumerate(params) if t in identities]
        by_process = defaultdict(list)
        for values in arguments:
            by_process[values[actors[0]] if actors else None].append(values)
        for process, own in by_process.items():
            yield _Move(step, process, own, [sorted(own, key=self._rank) for _ in range(ORDERS)])

    def _rank(self, value: Value) -> float:
        return self._find_largest(value) + DISORDER * self.random.random()

    def make_snapshot(self, state: State) -> Snapshot:
        snapshot = self._common | state
        for network in self.networks:
            snapshot.update(self.group(state[network]))
        return snapshot

    def sample(self) -> list[Snapshot]:
        """Returns states that it has not returned before. Raises Violated."""
        first = len(self.states)
        self.tries = idle = 0
        limit = MAX_TRIES * max(1, len(self.code.steps) / USUAL_ACTIONS)
        while self.tries < limit and idle < MAX_IDLE_WALKS:
            known = len(self.states)
            if known - first >= MAX_STATES:
                break
            try:
                self._walk()
            except EvaluationError as error:
                if self.checks:
                    raise Violated(self.instance, self._snapshots.get(id(self._current))) from error
            idle = idle + 1 if len(self.states) == known else 0
        work.add_work(work.TRY * self.tries)
        return list(islice(self._snapshots.values(), first, None))

    def _walk(self) -> None:
        random = self.random
        self.tries += START_TRIES
        state = self._choose_start()
        if state is None or not self._is_inside(state):
            return
        state = self.states.setdefault(tuple(state.values()), state)
        self._snapshots.setdefault(id(state), self.make_snapshot(state))
        factors = dict.fromkeys((*REPEATABLE, "stop"), random.choice(FAULT_WEIGHTS))
        factors |= {"handler": 3, "duplication": 10 * factors["duplication"]}
        self._is_frugal = random.random() < FRUGAL_SHARE
        fairness = random.choice(FAIRNESS)
        pace: dict[Value, float] = defaultdict(partial(random.choice, PACES))
        weights = [
            random.choice(WEIGHTS)
            * pace[x.process]
            * factors.get(x.step.action.kind, 1)
            / (1 + self._taken[id(x.step)]) ** fairness
            for x in self._moves
        ]
        known = len(self.states)
        for length in range(1, WALK_STEPS):
            if (state := self._step(state, weights)) is None:
                return
            if length % PATIENCE == 0:
                if len(self.states) == known:
                    return
                known = len(self.states)

    def _step(self, state: State, weights: list[float]) -> State | None:
        """Takes the first enabled move, in a random order in which the heavier come earlier."""
        self._current = state
        if id(state) not in self._possible:
            self._possible[id(state)] = self._list_possible(state)
        possible = self._possible[id(state)]
        draw = self.random.random
        self.tries += STEP_TRIES
        for _, i in sorted([(draw() / weights[i], i) for i in possible if weights[i]]):
            if after := self._take(state, self._moves[i]):
                return after
            possible.remove(i)
        return None

    def _choose_start(self) -> State | None:
        random = self.random
        if self._by_effect and random.random() > FRESH_SHARE:
            if random.random() < OUTLINE_SHARE:
                # In a large spec every outline is rare, but not that of each variable.
                of_variable = random.choice(list(self._by_variable.values()))
                groups = random.choice([self._by_outline, of_variable])
                drawn = random.choices(list(groups.values()), k=CANDIDATES)
                return random.choice(min(drawn, key=len))
            return random.choice(random.choice(list(self._by_effect.values())))
        return next(self._starts)

    def _list_possible(self, state: State) -> list[int]:
        """Returns the moves but for handlers that have no message; none to end a walk."""
        waiting: set[object] = {None}
        total = 0
        for network in self.networks:
            for name, messages in self.group(state[network]).items():
                total += len(messages)
                waiting.add(name)
        if total > (MAX_SENT if self.instance.network == "set" else MAX_IN_TRANSIT):
            return []
        self._max_items = self._max_items or self._limit_items(state)
        if any(self._measure(state[name]) > most for name, most in self._max_items.items()):
            return []
        return [i for i, name in enumerate(self._needs) if name in waiting]

    def _limit_items(self, initial: State) -> dict[str, int]:
        """A set of records may be the spec's own network, and so has the room of one."""
        stored = {x: initial[x] for x in list_stored(self.instance.model)}
        longest = max(map(measure, stored.values()), default=0)
        return {x: longest + _allow_growth(self.instance.vars[x].type) for x in stored}

    def _is_inside(self, state: State) -> bool:
        return not self.code.bound or self.code.bound.holds(state, None, None)

    def _take(self, state: State, move: _Move) -> State | None:
        """Returns a random successor by this move that differs from the state."""
        step, process, arguments, ascending = move
        messages: Iterable[Value] = (None,)
        if receive := step.action.receive:
            kind = self.instance.messages[receive.message]
            if not (messages := self.code.deliverable_messages(kind, state, process)):
                return None
            messages = self._shuffle(messages)
        if len(arguments) > 1 and self._is_frugal:
            arguments = self.random.choice(ascending)
        elif len(arguments) > 1:
            start = int(self.random.random() * len(arguments))
            arguments = arguments[start : start + MAX_OUTCOMES] + arguments[:start][:MAX_OUTCOMES]
        last = self.tries + MAX_OUTCOMES
        for message, values in product(messages, arguments):
            for result in self.code.run_with(step, state, values, message, self._shuffle):
                self.tries += 1 + step.chooses
                if self.tries > last:
                    return None
                if isinstance(result, int):  # the guard is false
                    continue
                if isinstance(result, EvaluationError):
                    if result.kind not in CAPACITY_ERRORS:
                        raise result
                elif result[0] != state and self._is_inside(result[0]):
                    return self._record(state, step, *result)
        return None

    def _shuffle(self, options: Iterable[Value]) -> Iterator[Value]:
        listed = list(options)
        if len(listed) > 1:
            listed.sort(key=spell)
            listed.sort(key=self._rank if self._is_frugal else lambda _: self.random.random())
        return iter(listed)

    def _record(self, before: State, step: CompiledAction, after: State, sent: list[Rec]) -> State:
        if self.repeats_faults and step.action.kind in REPEATABLE:
            after |= {name: before[name] for name in self._budgets}
        if (known := self.states.setdefault(tuple(after.values()), after)) is after:
            self._snapshots[id(after)] = self.make_snapshot(after)
            self._snapshots[id(after)][PARENT] = self._snapshots[id(before)]
            self._current = after
            if self.checks and not all(
                x.holds(before if x.property.kind == "step" else after, after, None)
                for x in self._claims
            ):
                raise Violated(self.instance, self._snapshots[id(after)])
            self._classify(before, step, after, sent)
        return known

    def _classify(self, before: State, step: CompiledAction, after: State, sent: list[Rec]) -> None:
        """Makes a new state a possible start of further walks."""
        self._taken[id(step)] += 1
        changed = [name for name in after if before[name] is not after[name]]
        self._by_effect[id(step), *changed, *(x.name for x in sent[:1])].append(after)
        outline = {
            name: frozenset(self.group(x))
            if name in self.networks and not isinstance(x, frozenset)
            else self._outline(x)
            for name, x in after.items()
        }
        alike = self._by_outline[tuple(outline.values())]
        self._snapshots[id(after)][IS_COMMON] = bool(alike)
        alike.append(after)
        for name in changed:
            self._by_variable[name].setdefault(outline[name], []).append(after)
            is_network = self._max_items.get(name, 0) >= MAX_RECORDS
            if is_network and isinstance(after[name], frozenset) and after[name] < before[name]:
                self._max_items[name] -= MAX_RECORDS - MAX_GROWTH  # its records are consumed


def _allow_growth(t: types.Type) -> int:
    if isinstance(t, types.Set) and not types.is_scalar(t.elem):
        return MAX_RECORDS if isinstance(t.elem, types.Union) else MAX_IN_TRANSIT
    return MAX_GROWTH
