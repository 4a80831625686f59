"""Repeats a search in the order of TLC with one worker, and lists its transitions.

`spectrace tlc -dump` and `-coverage` need that. A search stores no transitions, and its order
depends on its threads. So they repeat it, which gives each state the same number in every run. The
repetition ends where the search has found its failure.

`Repetition` uses the reference evaluator, the interpreter in Python. `NativeRepetition` uses
machine code (labelled.py). To hide that difference, both give values as *tokens*, which
`read_value` decodes: the value itself in the first, and its integer id in the second. The *key* of
a state is what tells it from others, after VIEW and SYMMETRY. A *source* is a state whose steps
are being listed, and its *level* is its depth in the search, 1 for an initial state.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Hashable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice, repeat
from typing import Any

from spectrace.core.engines.profiles import ActionCounts
from spectrace.core.report.tla.check import TlaReport
from spectrace.core.tla.replay import Inspector
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Step
from spectrace.core.tla.semantics.model import Formula
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.symmetry import Canonicalizer
from spectrace.core.tla.semantics.terms import Kind
from spectrace.core.tla.semantics.values import State, Value

Node = Any
"""A state, as a token for the value of each variable. Equal values have equal tokens."""
Label = tuple[Value, ...]
"""The position of an action, and its arguments."""
Successor = tuple[Hashable, Node, Hashable]
"""The key of a state, the state, and a token for the label."""
Transition = tuple[int, Node | None, Hashable]
"""The number of the target, the target if it is new, and a token for the label."""
Expansion = tuple[int, int, Node, list[Transition]]
"""The number, the level, the state and the transitions of one source."""


class Repetition:
    """Repeats a search with the reference evaluator. States are numbered from 1.

    It ends at the failure of the search, or before it would have more states than the search.
    """

    def __init__(self, report: TlaReport) -> None:
        self.evaluator = report.evaluator.copy(quiet=True)
        # The registers of `TLCSet` get the values with which the search began.
        self.evaluator.context.registers.update(report.evaluator.context.first_registers or {})
        self.model = self.evaluator.model
        self._inspector = Inspector(self.model, self.evaluator)
        self._max_states = report.result.distinct_states
        self._positions = {action.term: index for index, action in enumerate(self.model.actions)}
        # How many steps each action has generated, and how many initial states there were. Both
        # include duplicates, and what a constraint has cut.
        self._generated = [0] * len(self.model.actions)
        self._initial = 0
        self.numbers: dict[Hashable, int] = {}
        """The numbers of the states so far, by their keys."""
        self._queue: deque[tuple[int, int, Node]] = deque()  # numbers, levels and states
        self._take = self._queue.pop if report.result.depth_first else self._queue.popleft
        self._has_ended = False
        self.cut: list[tuple[Step, Label]] = []
        """The steps from the last source that a constraint has cut; none in `NativeRepetition`."""
        # The step at which the search has failed, and after which the repetition ends. With only a
        # source, it ends after that state's steps. With only a target, that is an initial state.
        self._last_source: State | None = None
        self._last_target: State | None = None
        failure = report.failure
        if failure and failure.behaviour and failure.kind != "temporal_property":
            *before, last = failure.behaviour.states
            if failure.formula is None:  # a deadlock, or an error in the steps
                self._last_source = last
            else:
                self._last_source = before[-1] if before else None
                self._last_target = last

    def run(self) -> Iterator[Expansion]:
        """Yields the number, the level, the state and the transitions of each source.

        The first source has the number 0, and leads to the initial states.
        """
        # An error in the SYMMETRY ends the repetition here. The methods below catch the others.
        with self.evaluator.session(), suppress(EvaluationError):
            self._canonicalizer = Canonicalizer(self.evaluator)
            self.evaluator.statistics.diameter = 0
            yield 0, 0, None, self._insert(self._list_initial(), 1)
            while self._queue and not self._has_ended:
                source, level, node = self._take()
                yield source, level, node, self._insert(self._expand(node, level), level + 1)

    def _insert(self, successors: Iterator[Successor], level: int) -> list[Transition]:
        """Numbers and queues the new states among the successors, and returns the transitions."""
        numbers = self.numbers
        transitions: list[Transition] = []
        self._update_statistics(level - 1)
        for key, node, label in successors:
            if number := numbers.get(key):
                transitions.append((number, None, label))
            elif len(numbers) < self._max_states:
                number = numbers[key] = len(numbers) + 1
                self._queue.append((number, level, node))
                transitions.append((number, node, label))
                self._update_statistics(level)
            else:
                self._has_ended = True
                break
        return transitions

    def _update_statistics(self, level: int) -> None:
        """Updates the counts of `TLCGet`, since a constraint may read them."""
        statistics = self.evaluator.statistics
        statistics.generated = self._initial + sum(self._generated)
        statistics.distinct = len(self.numbers)
        statistics.queue = len(self._queue)
        statistics.diameter = max(statistics.diameter, level)

    def list_states(self) -> Iterator[Node]:
        """Runs the repetition for its states, in the order of their numbers."""
        for *_, transitions in self.run():
            yield from (new for _, new, _ in transitions if new is not None)

    def count_actions(self) -> ActionCounts:
        """Runs the repetition for its counts."""
        distinct = [0] * len(self.model.actions)
        for source, _, _, transitions in self.run():
            for _, new, label in transitions if source else ():
                if new is not None:
                    distinct[self.read_value(label)[0]] += 1
        return ActionCounts(self._initial, tuple(self._generated), tuple(distinct))

    # ── by the reference evaluator ──

    def _list_initial(self) -> Iterator[Successor]:
        try:
            for state in self.evaluator.initial_states():
                self._initial += 1
                if self._inspector.allows_state(state, 1):
                    yield self.find_key(state, 1), state, None
                if self._last_source is None and state == self._last_target:
                    self._has_ended = True
                    break
        except EvaluationError:
            self._has_ended = True

    def _expand(self, state: State, level: int) -> Iterator[Successor]:
        is_last = state == self._last_source
        self.cut = []
        self._has_ended = is_last
        try:
            for step in self._inspector.iterate_steps(state, level):
                assert step.term
                label = (self._positions[step.term], *step.arguments)
                self._generated[label[0]] += 1
                if self._inspector.allows_step(state, step.state, level):
                    yield self.find_key(step.state, level + 1), step.state, label
                else:
                    self.cut.append((step, label))
                if is_last and step.state == self._last_target:
                    break
        except EvaluationError:
            self._has_ended = True

    def list_violated(self, source: State, target: State, level: int) -> Iterator[Formula]:
        """Yields the constraints that are false for a step from this level."""
        checks: list[tuple[Formula, int, State, State | None]]
        checks = [(formula, level + 1, target, None) for formula in self.model.constraints]
        checks += [(formula, level, source, target) for formula in self.model.action_constraints]
        for formula, state_level, state, following in checks:
            self.evaluator.level = state_level
            with suppress(EvaluationError):  # an earlier constraint may have been its guard
                if not self.evaluator.holds(formula.term, state, following):
                    yield formula

    # ── the form of states and labels ──

    def find_key(self, state: State, level: int) -> Hashable:
        self.evaluator.level = level
        return self._canonicalizer.key(state)

    def read_value(self, token: Hashable) -> Value:
        return token

    def show_values(self, tokens: Sequence[Hashable]) -> list[str]:
        return [show(self.read_value(token), self.evaluator.order) for token in tokens]

    def read_state(self, node: Node) -> State:
        return tuple(map(self.read_value, node))


class NativeRepetition(Repetition):
    """Repeats a search in machine code, in which a state is a list of ids.

    If the search has found a failure, this finds it again, and so ends at the same place.

    The engine numbers states from 0, so 1 is added to its numbers. `run_slices` lets it search a
    piece at a time, and yields the range of the states that each piece has found, beginning with
    the initial states. `read_ids` gives a row for each state. Its last column is the label of the
    step that found the state, so `[:, :-1]` is the state itself.
    """

    def __init__(self, report: TlaReport) -> None:
        from spectrace.tlc_cli.labelled import LabelledSearch

        super().__init__(report)
        model = self.model
        # No violation has ended the search early, so nothing needs to be checked again.
        if report.failure is None or report.failure.kind in ("temporal_property", "postcondition"):
            model = replace(model, invariants=(), action_properties=(), check_deadlock=False)
        self._labelled = LabelledSearch(model, self.evaluator, self._max_states)
        self._labelled.search.depth_first = report.result.depth_first

    def run(self) -> Iterator[Expansion]:
        import numpy as np

        labelled = self._labelled
        # An edge is recorded as one word for its two ends, followed by the whole target state,
        # since that has the label.
        labelled.search.edge_words = 1 + labelled.machine.state_words
        levels: list[int] = []  # the level of each state, by the engine's numbers
        for found in labelled.run_slices():
            new = dict(enumerate(labelled.read_ids(found)[:, :-1].tolist(), found.start + 1))
            if not levels:
                levels = [1] * len(new)
                yield 0, 0, None, [(number, node, None) for number, node in new.items()]
            sources, targets, labels = labelled.take_edges()
            numbers = (targets + 1).tolist()
            # `pop` gives a new state only to the first edge that reaches it.
            steps = list(zip(numbers, map(new.pop, numbers, repeat(None)), labels.tolist()))
            for parent in labelled.search.partition.parent_ids()[len(levels) :].tolist():
                levels.append(levels[parent] + 1)
            # The edges are grouped by source, and `starts` has the positions at which the source
            # changes. The first edge of a group leads to the source itself, so it gives that one's
            # number, and is no transition.
            starts = np.flatnonzero(np.diff(sources, prepend=-1)).tolist()
            nodes = labelled.read_ids(sources[starts])[:, :-1].tolist()
            for node, start, end in zip(nodes, starts, [*starts[1:], None]):
                yield numbers[start], levels[numbers[start] - 1], node, steps[start + 1 : end]

    def list_states(self) -> Iterator[Node]:
        for found in self._labelled.run_slices():
            yield from self._labelled.read_ids(found)[:, :-1].tolist()

    def count_actions(self) -> ActionCounts:
        labelled = self._labelled
        distinct = [0] * len(self.model.actions)
        for found in islice(labelled.run_slices(), 1, None):
            for label, times in Counter(labelled.read_ids(found)[:, -1].tolist()).items():
                distinct[self.read_value(label)[0]] += times
        initial = labelled.machine.initial_generated or 0
        return ActionCounts(initial, tuple(labelled.search.count_steps()), tuple(distinct))

    def read_value(self, token: Any) -> Value:
        return self._labelled.machine.heap.decode(token)

    def show_values(self, tokens: Sequence[Any]) -> list[str]:
        return self._labelled.show(tokens) or super().show_values(tokens)


def prepare_repetition(report: TlaReport) -> Repetition:
    """Returns a repetition by the engine of the search.

    The model must be split into the actions that TLC names.
    """
    terms = Inspector(report.model, report.evaluator).walk_terms()
    # The native search stores the label in a variable, which `A \cdot B` would set twice.
    is_composed = any(term.kind is Kind.COMPOSE for term in terms)
    if report.result.engine == "native" and not is_composed:
        return NativeRepetition(report)
    return Repetition(report)
