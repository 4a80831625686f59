"""Searches a TLA+ model with the reference evaluator, in TLC's order.

This is the plain search that machine code must agree with. `_expand` takes a state of the queue,
and `_visit` checks each successor. As in TLC, a state that a constraint cuts is not stored, but its
invariants are checked. The order matters because a spec can observe it with `TLCGet`.
"""

from __future__ import annotations

import time
from collections import Counter, deque
from collections.abc import Callable, Hashable, Iterable
from heapq import nlargest

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded
from spectrace.core.base.exits import StopCause
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.limits import Progress
from spectrace.core.base.meter import WorkLimitExceeded
from spectrace.core.base.phases import phase
from spectrace.core.system.memory import memory_in_use
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.model import Formula
from spectrace.core.tla.semantics.symmetry import Canonicalizer
from spectrace.core.tla.semantics.values import State

_PROGRESS_SECONDS = 0.25
_LIMITS: dict[type[BaseException], StopCause] = {
    TimeLimitExceeded: StopCause.TIME,
    MemoryLimitExceeded: StopCause.MEMORY,
    MemoryError: StopCause.MEMORY,
    KeyboardInterrupt: StopCause.INTERRUPT,
    WorkLimitExceeded: StopCause.WORK,
}


@dataclass(frozen=True)
class TlaSearchOptions:
    max_states: int | None = None
    """Stop when there are more distinct states."""
    max_depth: int | None = None
    """Do not expand the states that are this many steps from an initial one."""
    keep_graph: bool = False
    """Record the edges."""
    progress: Callable[[Progress], None] | None = None
    """Called a few times a second."""
    depth_first: bool = False
    """Always expand the state that was found last, as TLC does with its `StateDeque`."""
    on_violation: Callable[[str, Formula, list[Step]], None] | None = None
    """Gets the outcome, formula and trace for each false invariant or action property. These then
    neither end the search nor show in its result."""


@dataclass
class TlaSearchResult:
    outcome: str = "complete"
    """How the search has ended: "complete", "invariant", "action_property", "initial_property",
    "deadlock", "error" or "limit"."""
    stopped_by: StopCause | None = None
    """The limit: "time", "memory", "interrupt", "work", "states", "depth", or "exit" if the spec
    has evaluated `TLCSet("exit", TRUE)`."""
    violated: Formula | None = None
    """The formula that is false, or whose evaluation has failed."""
    error: EvaluationError | None = None
    trace: list[Step] = field(default_factory=list)
    """A behaviour to the violation. Empty for an error in the initial predicate."""
    generated: int = 0
    """TLC's "states generated": initial states and steps, with duplicates."""
    initial_generated: int = 0
    cut: int = 0
    """The steps that a constraint has cut."""
    fired: Counter[str] = field(default_factory=Counter)
    """The number of steps of each action."""
    levels: list[int] = field(default_factory=list)
    """The number of distinct states that were found at each depth."""
    states: list[State] = field(default_factory=list)
    """The distinct states, in the order in which they are expanded."""
    parents: list[int] = field(default_factory=list)
    """The state from which each was first reached; -1 for an initial state."""
    edges: list[list[tuple[int, Step]]] = field(default_factory=list)
    """With `keep_graph`: the target and the step of each edge, for each expanded state."""

    @property
    def distinct(self) -> int:
        return len(self.states)

    @property
    def depth(self) -> int:
        """The greatest number of steps from an initial state: one less than TLC's depth."""
        return max(len(self.levels) - 1, 0)

    @property
    def initial(self) -> list[int]:
        return [number for number in range(self.distinct) if self.parents[number] < 0]

    def list_levels(self) -> list[int]:
        """Returns the level of each state, which is 1 for an initial one, as in TLC."""
        levels: list[int] = []
        for parent in self.parents:
            levels.append(1 if parent < 0 else levels[parent] + 1)
        return levels

    def list_deepest(self, count: int) -> list[tuple[State, int]]:
        """Returns the `count` states with the highest levels, each with its level."""
        return nlargest(count, zip(self.states, self.list_levels()), key=lambda pair: pair[1])

    def keep_expanded(self) -> TlaSearchResult:
        """Returns a copy with only the expanded states, and the edges among them.

        This needs `keep_graph`. `parents` stays whole, so it also covers the states in the queue.
        """
        count = len(self.edges)
        edges = [[edge for edge in row if edge[0] < count] for row in self.edges]
        return replace(self, states=self.states[:count], edges=edges)


@phase("search")
def search(evaluator: Evaluator, options: TlaSearchOptions | None = None) -> TlaSearchResult:
    """Checks everything but assumptions, temporal properties and postconditions."""
    return _Search(evaluator, options or TlaSearchOptions()).run()


class _Stop(Exception):
    """Ends the search, once the result has its outcome."""


class _Search:
    """One search. A state's number is its position in `result.states`.

    `context` has what the spec can read with `TLCGet`. Levels count from 1 there, and depths from 0
    here.
    """

    def __init__(self, evaluator: Evaluator, options: TlaSearchOptions) -> None:
        self.evaluator = evaluator
        self.context = evaluator.context
        self.model = evaluator.model
        self.options = options
        self.result = TlaSearchResult()
        self.numbers: dict[Hashable, int] = {}  # of the states, by their view or canonical form
        self.arrivals: list[Step] = []  # the step that first reached each state
        self.queue: deque[int] = deque()  # the states that are not expanded yet
        self.depths: list[int] = []  # of each state
        self.expanded: list[int] = []  # the order of expansion; only for a depth-first search
        self.source = -1  # the state that is being expanded; -1 for the initial predicate
        self.depth = -1  # its depth
        self.step: Step | None = None  # the step from it that is being checked
        self.started = time.monotonic()
        self.reported = self.started

    def run(self) -> TlaSearchResult:
        result = self.result
        self.context.behaviour = lambda: [step.state for step in self._trace()]
        self._update_statistics()  # an abandoned search may have left its own
        try:
            with self.evaluator.session():
                self.key = Canonicalizer(self.evaluator).key
                self._explore()
        except _Stop:
            pass
        except EvaluationError as error:
            result.outcome = "error"
            result.error = error
        except tuple(_LIMITS) as limit:
            result.outcome = "limit"
            result.stopped_by = next(_LIMITS[kind] for kind in _LIMITS if isinstance(limit, kind))
            result.violated = None
        if result.outcome not in ("complete", "limit"):
            result.trace = self._trace()
            if self.arrivals and self.arrivals[-1] is self.step:
                # The failing step has just stored a new state. TLC queues a state only after its
                # checks, so this one must not count in the length of the queue.
                self.queue.remove(len(self.arrivals) - 1)
        self.context.behaviour = None
        self._update_statistics()
        if self.options.depth_first:
            self._renumber()
        return result

    def _explore(self) -> None:
        result = self.result
        for state in self.evaluator.initial_states():
            result.initial_generated += 1
            self._visit(Step(state))
        self.context.statistics.distinct_initial = result.distinct
        while self.queue:
            self.depth = self.depths[self.queue[0]]
            if self.depth == self.options.max_depth:
                self._stop_at_limit(StopCause.DEPTH)
            if self.options.depth_first:
                self.expanded.append(self.queue[0])
            self._expand(self.queue.popleft())
            self._report()

    def _renumber(self) -> None:
        """Numbers the states in the order of expansion, as a breadth-first search does itself."""
        result = self.result
        # The expanded states come first, then the queued ones, and then any that is in neither
        # list.
        order = list(dict.fromkeys([*self.expanded, *self.queue, *range(len(result.parents))]))
        numbers = {old: new for new, old in enumerate(order)}
        result.states = [result.states[old] for old in order]
        result.parents = [numbers.get(result.parents[old], -1) for old in order]
        result.edges = [
            [(numbers[old], step) for old, step in row if old in numbers] for row in result.edges
        ]

    def _expand(self, source: int) -> None:
        """Visits the successors of a state. Ends the search at a deadlock, or if the spec asks
        to."""
        result = self.result
        self.source = source
        if self.options.keep_graph:
            result.edges.append([])
        before = result.generated
        self._enter_source()
        self._update_statistics()
        self.context.intermediate_states = 0
        self.evaluator.visit_successors(result.states[source], self._visit)
        # TLC also counts the state between A and B in a composition `A \cdot B`. It is no step, so
        # it does not prevent a deadlock.
        result.generated += self.context.intermediate_states
        if self.context.exit_requested:
            self._stop_at_limit(StopCause.EXIT)
        is_stuck = result.generated == before + self.context.intermediate_states
        if is_stuck and self.model.check_deadlock:
            result.outcome = "deadlock"
            raise _Stop

    def _visit(self, step: Step) -> None:
        """Checks a successor of the source, or an initial state, which comes as a step of no
        action.

        The constraints come first, and decide whether the state is stored. The invariants are
        checked unless it is inside the constraints and already known. The action properties are
        checked for every step. Formulas on one state see the target's level in `TLCGet`, and those
        on a step see the source's.
        """
        result = self.result
        model = self.model
        state = step.state
        is_initial = self.source < 0
        source = () if is_initial else result.states[self.source]
        self.step = step
        result.generated += 1
        if step.action is not None:
            result.fired[step.action] += 1
        self._enter_target(step)
        is_inside = self._all_hold(model.constraints, state)
        if is_inside and model.action_constraints and not is_initial:
            self._enter_source()
            is_inside = self._all_hold(model.action_constraints, source, state)
            self._enter_target(step)
        result.violated = None  # a false constraint is no violation
        result.cut += not is_inside and not is_initial
        if not is_inside or self._insert(step):
            self._update_statistics()
            self._require("invariant", model.invariants, state)
            if is_initial:
                self._require("initial_property", model.initial_properties, state)
        if not is_initial:
            self._enter_source()
            self._require("action_property", model.action_properties, source, state)
        self.step = None
        if self.options.max_states is not None and result.distinct > self.options.max_states:
            self._stop_at_limit(StopCause.STATES)

    def _insert(self, step: Step) -> bool:
        """Stores and queues the state of a step, unless it is known. Returns whether it was new."""
        result = self.result
        number = self.numbers.setdefault(self.key(step.state), len(result.states))
        if self.options.keep_graph and self.source >= 0:
            result.edges[-1].append((number, step))
        if number < len(result.states):
            return False
        result.states.append(step.state)
        result.parents.append(self.source)
        self.arrivals.append(step)
        if len(result.levels) == self.depth + 1:
            result.levels.append(0)
        result.levels[self.depth + 1] += 1
        self.depths.append(self.depth + 1)
        if self.options.depth_first:
            self.queue.appendleft(number)
        else:
            self.queue.append(number)
        return True

    def _all_hold(self, formulas: Iterable[Formula], *states: State) -> bool:
        """Are all formulas true? One that is false, or that fails, is left in `result.violated`."""
        for formula in formulas:
            self.result.violated = formula
            if not self.evaluator.holds(formula.term, *states):  # type: ignore[arg-type]
                return False
        self.result.violated = None
        return True

    def _require(self, outcome: str, formulas: Iterable[Formula], *states: State) -> None:
        """Ends the search if a formula is false, unless `on_violation` takes the violation."""
        if self._all_hold(formulas, *states):
            return
        if self.options.on_violation is None or outcome == "initial_property":
            self.result.outcome = outcome
            raise _Stop
        assert self.result.violated
        self.options.on_violation(outcome, self.result.violated, self._trace())

    def _enter_source(self) -> None:
        """Makes `TLCGet` give the level and the action of the state that is being expanded."""
        self.context.level = self.depth + 1
        self.context.action = self.arrivals[self.source].action

    def _enter_target(self, step: Step) -> None:
        """Makes `TLCGet` give the level and the action of the state that a step leads to."""
        self.context.level = self.depth + 2
        self.context.action = step.action

    def _trace(self) -> list[Step]:
        """Returns the behaviour from an initial state to the source, and the step being checked."""
        steps = [] if self.step is None else [self.step]
        number = self.source
        while number >= 0:
            steps.append(self.arrivals[number])
            number = self.result.parents[number]
        return steps[::-1]

    def _update_statistics(self) -> None:
        statistics = self.context.statistics
        statistics.generated = self.result.generated
        statistics.distinct = self.result.distinct
        statistics.initial = self.result.initial_generated
        statistics.queue = len(self.queue)
        statistics.diameter = len(self.result.levels)

    def _stop_at_limit(self, limit: StopCause) -> None:
        self.result.outcome = "limit"
        self.result.stopped_by = limit
        raise _Stop

    def _report(self) -> None:
        if self.options.progress is None or time.monotonic() - self.reported < _PROGRESS_SECONDS:
            return
        self.reported = time.monotonic()
        result = self.result
        frontier = len(self.queue)
        levels: tuple[int, ...] = ()
        if not self.options.depth_first:
            levels = tuple(result.levels[: self.depth + 1])
            frontier -= sum(result.levels[self.depth + 1 :])
        self.options.progress(
            Progress(
                distinct=result.distinct,
                transitions=result.generated - result.initial_generated,
                frontier=frontier,
                depth=self.depth,
                seconds=self.reported - self.started,
                memory=memory_in_use(),
                levels=levels,
            )
        )
