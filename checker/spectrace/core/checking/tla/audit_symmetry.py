"""Tests a declared SYMMETRY on states that a search has stored.

The search explores one state of each orbit. That is sound if the other states of the orbit pass
the same checks, and if their steps lead to the same orbits. If `Boss` is a `CHOOSE` among the
nodes, the invariant `holder = Boss` is true for `holder = n1` and false for `holder = n2`. The
search would see only the first of these states.

Two kinds of asymmetry lose nothing, and are not reported: an initial predicate that prefers one
value, and a `CHOOSE` among values that the state does not tell apart, such as unused ids.

`check` runs this after a `holds`, on as many states as a budget of work allows. A difference does
not change the verdict. It becomes an entry in the result's list of what was not checked.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from contextlib import suppress
from random import Random

from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.checking.auditing.budget import deadline
from spectrace.core.tla.replay import Inspector, rehearse
from spectrace.core.tla.semantics.asymmetry import locate_asymmetry
from spectrace.core.tla.semantics.errors import EVALUATOR_LIMITS, EvaluationError
from spectrace.core.tla.semantics.printing import show_briefly
from spectrace.core.tla.semantics.symmetry import Canonicalizer, Permutation, permute
from spectrace.core.tla.semantics.terms import Location, Term
from spectrace.core.tla.semantics.values import State

UNITS_PER_VARIABLE = 10  # the work of permuting a state, which the evaluator does not count
INFERRED_TURNS = 24  # the most permutations for a state, if `--reduce` has proved the symmetry

Difference = tuple[str, Location | None]
"""What differs between two states, and where the spec tells them apart."""
Screen = Callable[[State, State, int], bool]
"""A quick test of two states at a level: may they differ?"""


class SymmetryAudit:
    """Compares states with their permutations, until the meter reaches its limit."""

    def __init__(self, inspector: Inspector, meter: Meter, screen: Screen | None = None) -> None:
        self._inspector = inspector
        self._model = inspector.model
        self._evaluator = inspector.evaluator
        self._meter = meter
        self._screen = screen

    def run(self, states: Iterable[tuple[State, int]], end: float | None) -> list[NotChecked]:
        """Returns an entry for the first difference between a state and its permutation, if any.

        Each state comes with its level, which is what `TLCGet("level")` gives there.
        """
        with (
            suppress(WorkLimitExceeded, TimeLimitExceeded),
            rehearse(self._evaluator),
            enforce_deadline(deadline(self._meter.limit, end)),
        ):
            self._canonicalizer = Canonicalizer(self._evaluator)
            with self._meter.running():
                for state, level, permutation in self._pair_with_permutations(states):
                    if difference := self._compare(state, level, permutation):
                        return [self._make_entry(state, permutation, difference)]
        return []

    def _pair_with_permutations(
        self, states: Iterable[tuple[State, int]]
    ) -> Iterator[tuple[State, int, Permutation]]:
        """Yields all pairs. Every state gets one permutation before any gets a second."""
        group = self._canonicalizer.permutations
        group = Random(0).sample(group, len(group))
        for turn in range(min(len(group), INFERRED_TURNS) if self._model.swaps else len(group)):
            visited = []
            for position, (state, level) in enumerate(states, turn):
                visited.append((state, level))
                yield state, level, group[position % len(group)]
            states = visited

    def _compare(self, state: State, level: int, permutation: Permutation) -> Difference | None:
        image = self._permute(state, permutation)
        if image == state or (self._screen and not self._screen(state, image, level)):
            return None
        self._evaluator.level = level
        try:
            for formula in (*self._model.invariants, *self._model.constraints):
                if not self._evaluator.holds(formula.term, image):
                    location = self._locate([formula.term], state, None, permutation)
                    return f"makes {formula.name} false", location or formula.location
            return self._compare_steps(state, image, level, permutation)
        except EVALUATOR_LIMITS:  # machine code goes beyond them
            return None
        except EvaluationError as error:
            return f"causes an error ({error.text})", next(iter(error.locations), None)

    def _compare_steps(
        self, state: State, image: State, level: int, permutation: Permutation
    ) -> Difference | None:
        """Compares the steps from a state with those from `image`, its permutation.

        The successors of the image are permuted back, so that both lists start from `state`.
        """
        inverse = {new: old for old, new in permutation.items()}
        own = self._list_successors(state, level)
        others = self._list_successors(image, level)
        for after, is_allowed in others.items():
            failure = self._inspector.check_step(image, after, level, is_allowed)
            if failure and failure.formula:
                formula = failure.formula
                pair = (image, after) if formula in self._model.action_properties else (after, None)
                location = self._locate([formula.term], pair[0], pair[1], inverse)
                return f"lets a step violate {formula.name}", location or formula.location

        # The image is a deadlock. Otherwise stuttering is no difference, so `state` is in both
        # lists.
        if not others and self._model.check_deadlock:
            unmatched = list(own)
        else:
            expected = [after for after in own if own[after]]
            found = [self._permute(after, inverse) for after in others if others[after]]
            unmatched = self._list_unmatched([state, *expected], [state, *found])
        if not unmatched:
            return None
        terms = [self._model.next, *(each.term for each in self._model.action_constraints)]
        bounds = [each.term for each in self._model.constraints]
        location = self._locate(terms, state, unmatched[0], permutation)
        location = location or self._locate(bounds, unmatched[0], None, permutation)
        return "changes the possible steps", location

    def _list_successors(self, state: State, level: int) -> dict[State, bool]:
        """For each successor, whether the constraints allow the step to it."""
        steps = self._inspector.list_steps(state, level)
        return {x.state: self._inspector.allows_step(state, x.state, level) for x in steps}

    def _list_unmatched(self, first: list[State], second: list[State]) -> list[State]:
        """The states whose orbit is in only one of two lists."""
        if set(first) == set(second):  # the usual case, which needs no canonical forms
            return []
        orbits = {state: self._find_orbit(state) for state in dict.fromkeys(first + second)}
        shared = {orbits[state] for state in first} & {orbits[state] for state in second}
        return [state for state, orbit in orbits.items() if orbit not in shared]

    def _find_orbit(self, state: State) -> Hashable:
        self._meter.spend(UNITS_PER_VARIABLE * len(state))
        return self._canonicalizer.key(state)

    def _permute(self, state: State, permutation: Permutation) -> State:
        self._meter.spend(UNITS_PER_VARIABLE * len(state))
        return tuple(permute(value, permutation, {}) for value in state)

    def _locate(
        self, terms: Iterable[Term | None], state: State, after: State | None, by: Permutation
    ) -> Location | None:
        """Finds the place in the terms that a permutation does not preserve.

        This has a budget of its own, and the finding stands even if that runs out.
        """
        values = self._evaluator.make_environment(state, after, None)
        with suppress(WorkLimitExceeded, TimeLimitExceeded), Meter(self._meter.limit).running():
            for term in filter(None, terms):
                if location := locate_asymmetry(self._evaluator, term, values, by):
                    return location
        return None

    def _make_entry(
        self, state: State, permutation: Permutation, difference: Difference
    ) -> NotChecked:
        assert self._model.symmetry
        effect, location = difference
        renaming = ", ".join(sorted(f"{old!r} to {new!r}" for old, new in permutation.items()))
        variables = zip(self._model.variables, state)
        shown = " /\\ ".join(f"{each.name} = {show_briefly(value)}" for each, value in variables)
        reason = f"the model is not symmetric: in the state {shown}, renaming {renaming} {effect}"
        if location:
            reason += f", because of `{location.text}`"
        place = (location or self._model.symmetry.location).place
        remedy = "check with --no-symmetry, or take these values out of the SYMMETRY"
        return NotChecked(
            Unchecked.STATES, "SYMMETRY", reason, remedy, Weight.GAP, Cause.SYMMETRY, place
        )
