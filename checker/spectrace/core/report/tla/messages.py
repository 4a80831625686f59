r"""Finds out which elements of sets, bags and queues each step of a TLA+ behaviour takes.

TLA+ has no messages: a spec sends by adding an element to some collection. A step *takes* an
element if its action could not have led to the same state without it. So

    Receive(r) == "commit" \in msgs /\ done' = done \cup {r} /\ UNCHANGED msgs

takes "commit", since it is false once that is left out of both states. A restart that empties a
queue takes nothing, as it does the same to a shorter one. lanes.py decides which of the taken
elements are messages, and between whom.

A *path* leads to a part of a state. It has the position of a variable, from 1, and then keys.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from math import inf
from typing import NamedTuple

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.tla.replay import Behaviour, rehearse
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.terms import Kind, Term, make
from spectrace.core.tla.semantics.values import (
    Function,
    ModelValue,
    State,
    Value,
    is_record,
    make_function,
)

MAX_UNITS = 5_000_000  # of work for one behaviour (see `Meter`), which takes some seconds
RECENT = 4  # elements that are tried by themselves, as a step mostly takes one of the newest
MAX_COPIES = 50  # a function with larger numbers is no bag of messages
DECOY = ModelValue("no such message")

Path = tuple[Value, ...]


class Item(NamedTuple):
    """An element of the collection at a path."""

    path: Path
    value: Value


@dataclass
class Copy:
    """An element from the step that adds it, or 0, to the step that removes it."""

    item: Item
    start: int
    end: float = inf


@dataclass
class Traffic:
    """What one step does to the state."""

    changed: list[Path] = field(default_factory=list)
    added: list[Item] = field(default_factory=list)
    removed: list[Item] = field(default_factory=list)
    taken: dict[Item, int] = field(default_factory=dict)
    """The elements that it takes, each with the step that added it, or 0."""


def read_entries(value: Value) -> dict[Value, Value]:
    """The keys and values of a function; none for anything else."""
    if type(value) is tuple:
        return dict(enumerate(value, 1))
    return value if type(value) is Function else {}


class Messages:
    """The `traffic` of each step, and the `domains` of the functions that keep theirs.

    The last steps matter most, so they are examined first. `untested` steps before them are left
    when the limit of work is reached.
    """

    def __init__(self, evaluator: Evaluator, behaviour: Behaviour) -> None:
        self._evaluator = evaluator
        self._behaviour = behaviour
        self._states = behaviour.states
        self._meter = Meter(MAX_UNITS)
        self.traffic = [Traffic() for _ in behaviour.steps]
        self.domains: list[frozenset[Value]] = []
        self.queues: set[Path] = set()
        self._copies: list[Copy] = []
        self._compare((), self._states)
        self.untested = len(self.traffic)
        with suppress(WorkLimitExceeded), rehearse(evaluator), self._meter.running():
            while self.untested:
                self._find_taken(self.untested)
                self.untested -= 1

    def _compare(self, path: Path, values: Sequence[Value]) -> None:
        """Notes how a part of the state changes. values: its value in each state."""
        kinds = set(map(type, values))
        tables = list(map(read_entries, values))
        keys = {key: None for table in tables for key in table}
        inner = {type(entry) for table in tables for entry in table.values()}
        is_function = kinds <= {tuple, Function}
        is_fixed = is_function and all(len(table) == len(keys) for table in tables)
        is_bag = is_function and inner == {int} and (not is_fixed or all(map(is_record, keys)))
        is_bag = is_bag and Function in kinds and all(map(_may_be_bag, values))
        has_collections = Function in kinds and inner <= {tuple, frozenset}
        if keys and not is_bag and (is_fixed or has_collections):
            self.domains += [frozenset(keys)] if len(path) == 1 or (path and is_fixed) else []
            empty: Value = frozenset() if frozenset in inner else ()
            for key in keys:
                self._compare((*path, key), [table.get(key, empty) for table in tables])
            return
        if kinds == {tuple}:
            self.queues.add(path)
        is_collection = is_bag or kinds in ({tuple}, {frozenset})
        counts = Counter[Value]()
        present: dict[Value, list[Copy]] = {}  # oldest first
        for number, value in enumerate(values):
            if number and value == values[number - 1]:
                continue
            traffic = self.traffic[number - 1] if number else Traffic()
            traffic.changed.append(path)
            before, counts = counts, +Counter(value if is_collection else ())
            for element in (before - counts).elements():
                traffic.removed.append(Item(path, element))
                present[element].pop(0).end = number
            for element in (counts - before).elements():
                traffic.added.append(Item(path, element))
                self._copies.append(Copy(Item(path, element), number))
                present.setdefault(element, []).append(self._copies[-1])

    def _find_taken(self, number: int) -> None:
        traffic = self.traffic[number - 1]
        present = {x.item: x.start for x in reversed(self._copies) if x.start < number <= x.end}
        self._evaluator.level = number
        self._meter.spend(len(self._copies))
        old, new = self._states[number - 1 : number + 1]
        action = self._quantify(self._behaviour.steps[number - 1].term)
        removed = [x for x in dict.fromkeys(traffic.removed) if x in present]
        # A sequence that is only read is a log, and a set of names or numbers is no network.
        kept = [x for x in present if x.path not in self.queues and x not in removed]
        kept = [x for x in kept if type(x.value) in (Function, tuple, str)]

        def is_possible(change: Callable[[State], State]) -> bool:
            before = change(old)
            with suppress(EvaluationError):
                # The second state is for a step that adds an element which was there already.
                ends = dict.fromkeys([change(new), new])
                return any(self._evaluator.holds(action, before, after) for after in ends)
            return False

        def find_needed(items: list[Item]) -> Iterator[Item]:
            """Most steps need few elements, so it halves the list."""
            self._meter.spend(len(items))
            if not items or is_possible(lambda state: _exchange(state, items)):
                return
            if len(items) > 1:
                yield from find_needed(items[: len(items) // 2])
                yield from find_needed(items[len(items) // 2 :])
            # A step that only counts the elements is as possible with another in its place.
            elif not is_possible(lambda state: _exchange(state, items, DECOY)):
                yield items[0]

        if (removed or kept) and is_possible(lambda state: state):  # else it is random
            for item in removed:
                if item.path in self.queues and not self._is_oldest(action, number, item):
                    self._forget_senders(item, number)
                    present[item] = 0
            needed = [x for x in removed if self._needs_copy(action, old, new, x)]
            needed += [*find_needed(kept[:RECENT]), *find_needed(kept[RECENT:])]
            traffic.taken = {x: present[x] for x in needed}

    def _is_oldest(self, action: Term, number: int, item: Item) -> bool:
        """May a step have removed the first of the equal elements of a sequence?"""

        def disguise(queue: Value, start: int) -> Value:
            copies = [at for at, x in enumerate(queue) if x == item.value][start : others + start]
            return tuple(_disguise(x, DECOY) if at in copies else x for at, x in enumerate(queue))

        others = sum(x.item == item and x.start < number <= x.end for x in self._copies) - 1
        before = _edit(self._states[number - 1], item.path, lambda queue: disguise(queue, 1))
        after = _edit(self._states[number], item.path, lambda queue: disguise(queue, 0))
        with suppress(EvaluationError):
            return not others or self._evaluator.holds(action, before, after)
        return False

    def _forget_senders(self, item: Item, number: int) -> None:
        """After this step, it is not known who has added the remaining copies of an element."""
        for later in self.traffic[number:]:
            if later.taken.get(item, number) < number:
                later.taken[item] = 0

    def _needs_copy(self, action: Term, old: State, new: State, item: Item) -> bool:
        """Is a step impossible if the copy that it removes was never there?"""

        def remove(collection: Value) -> Value:
            if type(collection) is tuple:
                at = collection.index(item.value)
                return collection[:at] + collection[at + 1 :]
            if type(collection) is frozenset:
                return collection - {item.value}
            left = {**collection, item.value: collection[item.value] - 1}
            return make_function({x: n for x, n in left.items() if n or x != item.value})

        with suppress(EvaluationError):
            return not self._evaluator.holds(action, _edit(old, item.path, remove), new)
        return True

    def _quantify(self, term: Term | None) -> Term:
        """The formula that is true of all steps of an action, whatever its arguments are."""
        model = self._evaluator.model
        for action in model.actions:
            if action.term is term:
                formula = action.term.operands[0]
                for name, domain in reversed(action.binders):
                    formula = make(Kind.EXISTS, domain, formula, data=name)
                return formula
        assert model.next
        return model.next


def _may_be_bag(value: Value) -> bool:
    """One whose elements are 1..n is a tuple, and cannot be told from a sequence.

    Some networks mark a lost message with -1.
    """
    if type(value) is tuple:
        return value == ()
    return all(0 <= n < MAX_COPIES or (n == -1 and is_record(x)) for x, n in value.items())


def _exchange(state: State, items: list[Item], decoy: Value = None) -> State:
    """A state without some elements of its sets and bags, or with decoys in their place."""
    for path in dict.fromkeys(item.path for item in items):
        gone = {item.value for item in items if item.path == path}
        others = [_disguise(x, decoy) for x in gone] if decoy else []

        def exchange(old: Value, gone: set[Value] = gone, others: list[Value] = others) -> Value:
            if type(old) is frozenset:
                return (old - gone).union(others)
            left = {x: n for x, n in read_entries(old).items() if x not in gone}
            return make_function(left | dict.fromkeys(others, 1))

        state = _edit(state, path, exchange)
    return state


def _disguise(value: Value, decoy: Value) -> Value:
    """A value of the same form that equals no real one."""
    entries = read_entries(value)
    return make_function(dict.fromkeys(entries, decoy)) if entries else decoy


def _edit(value: Value, path: Path, change: Callable[[Value], Value]) -> Value:
    """A copy of a value in which the part at a path is changed, if there is one."""
    if not path:
        return change(value)
    entries = read_entries(value)
    if path[0] not in entries:
        return value
    return make_function({**entries, path[0]: _edit(entries[path[0]], path[1:], change)})
