"""Tries the symmetry that `--reduce` has found on the states of a few random walks.

Before anything is compiled, that shows which sets are not worth a search: those with a guard that
fails or costs more than the set saves, and stray strings or numbers that no state has. The sample
only ever gives sets up, so no verdict rests on it. Work is counted in units of evaluation
(core/base/meter.py).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from random import Random

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.system.clocks import perf_counter
from spectrace.core.tla.reduction.constants import Names
from spectrace.core.tla.reduction.sets import SymmetricSets
from spectrace.core.tla.replay import Behaviour, Inspector
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.values import State

UNITS_PER_STEP = 5  # for building and checking a successor, which the evaluator hardly counts
INITIAL_STATES = 200  # among which a walk chooses
MAX_SECONDS_PER_UNIT = 0.0002  # of the walks, since building one large set counts as no work
WALKS = 4
WALK_LENGTH = 40
FREE_UNITS = 50  # that guards may take in each state: about what storing its successors costs
COST_FACTORS = 1.2, 8  # the least and the most by which guards may multiply the work in a state
OVERHEAD = 2  # how many times as long a state may take, with its canonical form


class SymmetrySample:
    """Some states of `sets.model`. `units` limits the walks, and each test of their states.

    found: states of a plain search, if that may switch although the user has not asked for it. The
        reduction then has to pay for certain.
    """

    def __init__(self, sets: SymmetricSets, units: int, found: Sequence[State] = ()) -> None:
        self._sets = sets
        self._found = found
        self._units = units
        # Computed strings are ordered by their first appearance, which must be that in the search.
        self._order = Order(sets.order.list_texts())
        levels: dict[State, int] = {}
        inspector = self.make_inspector(sets.model)
        # The clock must not decide the counts of a plain check.
        end = None if found else perf_counter() + units * MAX_SECONDS_PER_UNIT
        # The search will report an error.
        with (
            suppress(WorkLimitExceeded, TimeLimitExceeded, EvaluationError),
            enforce_deadline(end),
            Meter(units).running(),
        ):
            _walk(inspector, levels)
        self.states = Random(0).sample(list(levels.items()), len(levels))
        """Each with its level. They are shuffled, since a test may run out of work."""

    def make_inspector(self, model: Model) -> Inspector:
        return Inspector(model, Evaluator(model, order=self._order))

    def screen(self) -> None:
        """Gives up sets until the guards of the remaining ones pass, and are worth their cost."""
        sets = self._sets
        sets.drop_idle([state for state, _ in self.states])
        plain = Meter(self._units)
        passed: dict[State, int] = {}  # with the work up to each
        with suppress(WorkLimitExceeded, EvaluationError):
            for state in self._check(sets.model, [state for state, _ in self.states], plain):
                passed[state] = plain.spent
        sets.check_strings(self._order)
        while passed and (chosen := sets.choose()):
            try:
                if self._is_worthwhile(chosen, passed):
                    return
                costly = [x for x in chosen if chosen[1:] and not self._is_worthwhile([x], passed)]
                sets.drop(
                    frozenset().union(*costly or chosen), "its guards cost more than it saves"
                )
            except EvaluationError as error:
                sets.give_up(error)

    def estimate_gain(self, chosen: list[Names]) -> float:
        """Both samples err low: walks may stay near the start, and a search renames no numbers."""
        samples = filter(None, ([state for state, _ in self.states], self._found))
        return max((self._sets.estimate_gain(chosen, states) for states in samples), default=1)

    def _is_worthwhile(self, chosen: list[Names], passed: dict[State, int]) -> bool:
        """Compares the work with guards to that without. Raises the error of a guard."""
        least, most = COST_FACTORS
        gain = self.estimate_gain(chosen)
        factor = min(max(least, gain - OVERHEAD if self._found else gain), most)
        meter = Meter(factor * (max(passed.values()) + FREE_UNITS * len(passed)))
        with suppress(WorkLimitExceeded):
            list(self._check(self._sets.make_guarded_model(chosen), list(passed), meter))
        return meter.spent <= meter.limit

    def _check(self, model: Model, states: list[State], meter: Meter) -> Iterator[State]:
        """Yields each state after checking it and its steps. Raises EvaluationError."""
        inspector = self.make_inspector(replace(model, initial_properties=()))
        for state in states:
            with meter.running(), inspector.evaluator.session():
                failure = inspector.check_last(Behaviour(state))
            if failure and failure.error:
                raise failure.error
            yield state


def _walk(inspector: Inspector, levels: dict[State, int]) -> None:
    """Adds the states of the walks to `levels`."""
    random = Random(0)
    with inspector.evaluator.session():
        initial = list(islice(inspector.evaluator.initial_states(), INITIAL_STATES))
        for _ in range(WALKS):
            choices = [state for state in initial if inspector.allows_state(state, 1)]
            level = 1
            while choices and level <= WALK_LENGTH:
                state = random.choice(choices)
                steps = inspector.list_steps(state, level)
                inspector.evaluator.context.spend(UNITS_PER_STEP * len(steps))
                levels.setdefault(state, level)
                unseen = dict.fromkeys(step.state for step in steps if step.state not in levels)
                choices = [after for after in unseen if inspector.allows_step(state, after, level)]
                level += 1
