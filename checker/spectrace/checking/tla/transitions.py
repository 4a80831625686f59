"""Repeats a search in the order of TLC with one worker, and lists its transitions.

A search stores no transitions, and its order depends on its threads. So dumps repeat it, which
gives each state the same number in every run. No property is evaluated: the repetition ends where
the search has found its failure.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Iterator, Sequence
from contextlib import suppress
from typing import Any

from spectrace.engines.profiles import ActionCounts
from spectrace.report.tla.check import TlaReport
from spectrace.tla.replay import Inspector
from spectrace.tla.semantics.errors import EvaluationError
from spectrace.tla.semantics.evaluator import Step
from spectrace.tla.semantics.model import Formula
from spectrace.tla.semantics.printing import show
from spectrace.tla.semantics.symmetry import Canonicalizer
from spectrace.tla.semantics.terms import Kind
from spectrace.tla.semantics.values import State, Value

Node = Any
"""A state, in the form of the class that has listed it."""
Label = tuple[Value, ...]
"""The position of an action, and its arguments."""
Successor = tuple[Hashable, Node, Hashable]
"""The key of a state, the state, and a token for the label."""
Transition = tuple[int, Node | None, Hashable]
"""The number of the target, the target if it is new, and a token for the label."""


class Repetition:
    """Repeats a search with the reference evaluator. States are numbered from 1.

    It ends at the failure of the search, or before it would have more states than the search.
    """

    def __init__(self, report: TlaReport) -> None:
        self.evaluator = report.evaluator.copy(quiet=True)
        self.model = self.evaluator.model
        self._inspector = Inspector(self.model, self.evaluator)
        self._max_states = report.result.distinct_states
        self._positions = {action.term: index for index, action in enumerate(self.model.actions)}
        self._generated = [0] * len(self.model.actions)
        self._initial = 0
        self.numbers: dict[Hashable, int] = {}
        """Of the states so far, by their keys."""
        self._queue: deque[tuple[int, int, Node]] = deque()  # numbers, levels and states
        self._take = self._queue.pop if report.result.depth_first else self._queue.popleft
        self._has_ended = False
        self.cut: list[tuple[Step, Label]] = []
        """The steps from the last source that a constraint has cut, if the reference took them."""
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

    def run(self) -> Iterator[tuple[int, int, Node, list[Transition]]]:
        """Yields the number, the level, the state and the transitions of each source.

        The first source has the number 0, and leads to the initial states.
        """
        with self.evaluator.session(), suppress(EvaluationError):  # of the SYMMETRY
            self._canonicalizer = Canonicalizer(self.evaluator)
            yield 0, 0, None, self._insert(self._list_initial(), 1)
            while self._queue and not self._has_ended:
                source, level, node = self._take()
                yield source, level, node, self._insert(self._expand(node, level), level + 1)

    def _insert(self, successors: Sequence[Successor], level: int) -> list[Transition]:
        numbers = self.numbers
        transitions: list[Transition] = []
        for key, node, label in successors:
            if number := numbers.get(key):
                transitions.append((number, None, label))
            elif len(numbers) < self._max_states:
                number = numbers[key] = len(numbers) + 1
                self._queue.append((number, level, node))
                transitions.append((number, node, label))
            else:
                self._has_ended = True
                break
        return transitions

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
                    distinct[self.read_label(label)[0]] += 1
        return ActionCounts(self._initial, self._count_generated(), tuple(distinct))

    # ── by the reference evaluator ──

    def _list_initial(self) -> Sequence[Successor]:
        successors: list[Successor] = []
        try:
            for state in self.evaluator.initial_states():
                self._initial += 1
                if self._inspector.allows_state(state, 1):
                    successors.append((*self._encode(state, 1), None))
                if self._last_source is None and state == self._last_target:
                    self._has_ended = True
                    break
        except EvaluationError:
            self._has_ended = True
        return successors

    def _expand(self, node: Node, level: int) -> Sequence[Successor]:
        state = self.read_state(node)
        is_last = state == self._last_source
        successors: list[Successor] = []
        self.cut = []
        self._has_ended = is_last
        try:
            for step in self._inspector.iterate_steps(state, level):
                assert step.term
                label = (self._positions[step.term], *step.arguments)
                self._generated[label[0]] += 1
                if self._inspector.allows_step(state, step.state, level):
                    successors.append((*self._encode(step.state, level + 1), label))
                else:
                    self.cut.append((step, label))
                if is_last and step.state == self._last_target:
                    break
        except EvaluationError:
            self._has_ended = True
        return successors

    def list_violated(self, source: State, target: State, level: int) -> Iterator[Formula]:
        """The constraints that are false for a step from this level."""
        checks: list[tuple[Formula, int, State, State | None]]
        checks = [(formula, level + 1, target, None) for formula in self.model.constraints]
        checks += [(formula, level, source, target) for formula in self.model.action_constraints]
        for formula, state_level, state, following in checks:
            self.evaluator.level = state_level
            with suppress(EvaluationError):  # an earlier constraint may have been its guard
                if not self.evaluator.holds(formula.term, state, following):
                    yield formula

    # ── the form of states and labels ──

    def _encode(self, state: State, level: int) -> tuple[Hashable, Node]:
        return self.find_key(state, level), state

    def find_key(self, state: State, level: int) -> Hashable:
        self.evaluator.level = level
        return self._canonicalizer.key(state)

    def read_tokens(self, node: Node) -> Sequence[Hashable]:
        """A token for the value of each variable. Equal values have equal tokens."""
        tokens: State = node
        return tokens

    def read_value(self, token: Hashable) -> Value:
        return token

    def show_values(self, tokens: Sequence[Hashable]) -> list[str]:
        return [show(self.read_value(token), self.evaluator.order) for token in tokens]

    def read_state(self, node: Node) -> State:
        return tuple(map(self.read_value, self.read_tokens(node)))

    def read_label(self, token: Any) -> Label:
        label: Label = token
        return label

    def _count_generated(self) -> tuple[int, ...]:
        return tuple(self._generated)


class NativeRepetition(Repetition):
    """Leaves to the reference evaluator only the state in which the search has ended."""

    def __init__(self, report: TlaReport) -> None:
        from spectrace.engines.native.tla.labelled import LabelledMachine

        super().__init__(report)
        self._machine = LabelledMachine(self.evaluator)
        self._is_whole = report.result.stopped_by is None
        self._last_key = None
        if self._last_source is not None:
            assert report.failure and report.failure.behaviour
            level = report.failure.behaviour.level - (self._last_target is not None)
            self._last_key = self._encode(self._last_source, level)[0]

    def list_states(self) -> Iterator[Node]:
        """Without a step at which to end, the native search can store them."""
        with self.evaluator.session():
            if self._is_whole:
                yield from self._machine.list_reachable(self._max_states)
            else:
                yield from super().list_states()

    def count_actions(self) -> ActionCounts:
        self._machine.is_counting = True
        return super().count_actions()

    def _list_initial(self) -> Sequence[Successor]:
        has_failed = self._last_source is None and self._last_target is not None
        successors = None if has_failed else self._machine.list_initial()
        if successors is None:
            return super()._list_initial()
        self._initial = self._machine.count_last()
        return successors

    def _expand(self, node: Node, level: int) -> Sequence[Successor]:
        is_last = self._last_key is not None and node.startswith(self._last_key)
        successors = None if is_last else self._machine.expand(node)
        return super()._expand(node, level) if successors is None else successors

    def _encode(self, state: State, level: int) -> tuple[bytes, Node]:
        return self._machine.encode(state, level)

    def read_tokens(self, node: Node) -> Sequence[Hashable]:
        return self._machine.read_ids(node)

    def read_value(self, token: Any) -> Value:
        return self._machine.decode(token)

    def show_values(self, tokens: Sequence[Any]) -> list[str]:
        return self._machine.show(tokens) or super().show_values(tokens)

    def read_label(self, token: Any) -> Label:
        if isinstance(token, bytes):
            token = self._machine.decode(int.from_bytes(token, "little"))
        return super().read_label(token)

    def _count_generated(self) -> tuple[int, ...]:
        return tuple((self._machine.generated + self._generated).tolist())


def prepare_repetition(report: TlaReport) -> Repetition:
    """A repetition by the engine of the search. The model must have TLC's actions."""
    terms = Inspector(report.model, report.evaluator).walk_terms()
    is_composed = any(term.kind is Kind.COMPOSE for term in terms)  # it would set a label twice
    if report.result.engine == "native" and not is_composed:
        return NativeRepetition(report)
    return Repetition(report)
