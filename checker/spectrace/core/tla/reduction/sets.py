"""Chooses the sets of model values that `check --reduce` permutes in a TLA+ model.

Within each set, every permutation must be a symmetry of the model. Two values are in one set if
swapping them changes none of the model's constants (constants.py). That is an equivalence, since
a and c can be swapped by swapping each with b, and swaps generate all permutations. So if a model
uses `Node = {a, b, c}` and `Boss = a`, the set `{b, c}` is left.

What the text cannot show, such as that a CHOOSE never picks among nodes, is checked during the
search by *guards* (guards.py). When one fails for a value, that value's set is given up as a whole,
and the caller searches again. The reason for each loss is kept for the report.

A SYMMETRY in the model's .cfg file is called *declared*. Sets are added to it only if it is
*proved*: each of its permutations is among the symmetries that were found.

A *constant* is any largest subterm that does not depend on the state, and not only a CONSTANT.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import chain, pairwise
from math import factorial, prod

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.tla.effects import name_effect
from spectrace.core.tla.reduction.constants import Constant, Constants, ModelValues
from spectrace.core.tla.reduction.guards import Guards
from spectrace.core.tla.semantics.errors import EvaluationError, OrderMatters
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.symmetry import Canonicalizer, permute
from spectrace.core.tla.semantics.terms import TRUE, Location
from spectrace.core.tla.semantics.values import ModelValue

MAX_PERMUTATIONS = 1_500  # the engines list them all, and may try each on a new value


class SymmetricSets:
    """The sets of a model that are symmetric unless a guard fails.

    Creating it raises EvaluationError for a SYMMETRY that is no set of permutations.
    """

    @with_deep_stack
    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self._model = model = evaluator.model
        with evaluator.session():
            self._constants = constants = Constants(evaluator)
        self.named = constants.name_sets()
        """The sets that have a name in the spec. Reasons for a loss are kept by these names."""
        # These are all permutations that the SYMMETRY generates, except the identity. Each is a
        # dict from model values to their images.
        self._declared = Canonicalizer(evaluator).permutations
        self.declared_values = frozenset(chain(*self._declared))
        used = self.declared_values.union(*(x.model_values for x in constants.by_term.values()))
        unused = [name for name, values in self.named.items() if values.isdisjoint(used)]
        self._reasons = dict.fromkeys(unused, "no action or property depends on its elements")
        self._sets = [used]  # at first one set of all values, which each constant may split

        # The dict keeps one constant for each value.
        for constant in {each.value: each for each in constants.by_term.values()}.values():
            if constant.model_values:
                parts = [part for values in self._sets for part in self._split(values, constant)]
                self._refine(parts, f"{_quote(constant.location)} tells its elements apart")
        # These are uses of operators that are not listed as symmetric (operators.py).
        for term in constants.unknown:
            place = f" at {term.location.place}" if term.location else ""
            self.give_up_all(f"`{name_effect(term)}`{place} is not known to be symmetric")
        if model.view:
            place = model.view.location.place
            self.give_up_all(f"the VIEW at {place} might hide other states than it does now")
        for formula in model.temporal_properties:
            self.give_up_all(f"{formula.name} at {formula.location.place} is a temporal property")

    def give_up_all(self, reason: str) -> None:
        self._refine([], reason)

    def give_up(self, error: EvaluationError) -> None:
        """Drops the sets that may have caused an error which only the guarded model has.

        A failed guard raises OrderMatters, which names the values at fault. Any other error names
        none, so all sets are dropped.
        """
        culprit = _quote(next(iter(error.locations), None))
        if isinstance(error, OrderMatters):
            kept = [values for values in self._sets if values.isdisjoint(error.values)]
            self._refine(kept, f"{culprit} depends on the order or the names of its elements")
        else:
            self.give_up_all(f"{culprit} may fail if elements are taken in another order")

    def choose(self) -> list[ModelValues]:
        """Returns the sets to permute in a search, which include the declared SYMMETRY.

        The list is empty if they would add nothing to that SYMMETRY, or if it is not proved.
        """
        if not self._proves_declared():
            return []
        sets = self._limit_permutations()
        return sets if self.compute_gain(sets) > 1 else []

    def compute_gain(self, sets: Iterable[ModelValues]) -> int:
        """Returns how many times more permutations the sets have than the declared SYMMETRY.

        That is the largest factor by which they can reduce the number of states.
        """
        return count_permutations(sets) // (1 + len(self._declared))

    @with_deep_stack
    def make_guarded_model(self, sets: list[ModelValues]) -> Model:
        """Returns the model to search: it permutes these sets, and has the guards for them."""
        return Guards(self.declare(sets), self._constants, frozenset(chain(*sets))).guard_model()

    def declare(self, sets: list[ModelValues]) -> Model:
        """The model with the permutations of some sets as its SYMMETRY."""
        pairs = [pair for values in sets for pair in pairwise(self._evaluator.order.sort(values))]
        # The term is a dummy: `swaps` of neighbours generate the permutations in its place.
        symmetry = Formula("--reduce", TRUE, self._model.actions[0].location)
        return replace(self._model, symmetry=symmetry, swaps=tuple(pairs))

    def describe(self, values: ModelValues) -> str:
        r"""Names a set for the user: `Node`, `Node \ {n1}`, or `{n2, n3}` if no name fits."""
        supersets = [name for name, whole in self.named.items() if values <= whole]
        if not supersets:
            return self._format_set(values)
        name = min(supersets, key=lambda name: len(self.named[name]))
        rest = self.named[name] - values
        return f"{name} \\ {self._format_set(rest)}" if rest else name

    def list_obstacles(self) -> list[str]:
        """Why sets, or some of their elements, are not among the chosen ones."""
        obstacles = [f"{name}: {reason}" for name, reason in self._reasons.items()]
        if self._model.symmetry and not self._proves_declared():
            place = self._model.symmetry.location.place
            reason = f"the SYMMETRY at {place} is not proved; --no-symmetry leaves it out"
            left_out = [values for values in self._sets if not values <= self.declared_values]
        else:
            reason = f"at most {MAX_PERMUTATIONS:,} permutations are used"
            limited = self._limit_permutations()
            left_out = [values for values in self._sets if values not in limited]
        return obstacles + [f"{self.describe(values)}: {reason}" for values in left_out if values]

    def _split(self, values: ModelValues, constant: Constant) -> list[ModelValues]:
        """Splits a set into the parts within which swaps leave a constant as it is.

        The values that do not occur in the constant form the last part, which may be empty. Since
        swapping is an equivalence, a value is compared only with the first of each part.
        """

        def may_swap(one: ModelValue, other: ModelValue) -> bool:
            image = permute(constant.value, {one: other, other: one}, {})
            return one.type == other.type and image == constant.value

        parts: list[list[ModelValue]] = []
        for value in self._evaluator.order.sort(values & constant.model_values):
            if part := next((part for part in parts if may_swap(part[0], value)), None):
                part.append(value)
            else:
                parts.append([value])
        return [*map(frozenset, parts), values - constant.model_values]

    def _refine(self, sets: list[ModelValues], reason: str) -> None:
        """Replaces the sets, and notes the reason for each named one that loses permutations."""
        for name, whole in self.named.items():
            before = count_permutations(whole & values for values in self._sets)
            if count_permutations(whole & values for values in sets) < before:
                self._reasons[name] = reason
        self._sets = [values for values in sets if len(values) > 1]
        self._sets.sort(key=lambda values: min(map(self._evaluator.order.key, values)))

    def _proves_declared(self) -> bool:
        """Does each declared permutation move values only within the sets that were found?

        A wrong SYMMETRY loses states, and with further sets it would lose other ones.
        """
        moves = {move for permutation in self._declared for move in permutation.items()}
        return all(any(values.issuperset(move) for values in self._sets) for move in moves)

    def _limit_permutations(self) -> list[ModelValues]:
        """Takes undeclared elements from the largest sets, until few enough permutations remain."""
        sets = list(self._sets)
        while count_permutations(sets) > MAX_PERMUTATIONS:
            shrinkable = [values for values in sets if values - self.declared_values]
            if not shrinkable:
                return []
            largest = max(shrinkable, key=len)
            last = self._evaluator.order.sort(largest - self.declared_values)[-1]
            sets = [values - {last} for values in sets]
        return [values for values in sets if len(values) > 1]

    def _format_set(self, values: ModelValues) -> str:
        return "{" + ", ".join(map(repr, self._evaluator.order.sort(values))) + "}"


def count_permutations(sets: Iterable[Collection[ModelValue]]) -> int:
    return prod(factorial(len(values)) for values in sets)


def _quote(location: Location | None) -> str:
    return f"`{location.text}` at {location.place}" if location else "an expression"
