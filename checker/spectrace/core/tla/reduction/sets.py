"""Chooses the sets of names that `check --reduce` permutes in a TLA+ model.

Within each set, every permutation must be a symmetry of the model. Two values are in one set if
swapping them changes none of the model's constants (constants.py). That is an equivalence, since
a and c can be swapped by swapping each with b, and swaps generate all permutations. So if a model
uses `Node = {a, b, c}` and `Boss = a`, the set `{b, c}` is left.

What the text cannot show, such as that a CHOOSE never picks among nodes, is checked during the
search by guards (guards.py). When one fails for a value, that value's set is given up as a whole,
and the caller searches again. The reason for each loss is kept for the report.

Sets are added to a SYMMETRY of the .cfg file only if that is proved: each of its permutations is
among the symmetries that were found.

A constant is any largest subterm that does not depend on the state, and not only a CONSTANT.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from itertools import chain, pairwise
from math import factorial, prod

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.tla.effects import EffectRule, list_effects, name_effect
from spectrace.core.tla.reduction.constants import Constant, Constants, Names
from spectrace.core.tla.reduction.flow import Flow
from spectrace.core.tla.reduction.guards import Guards
from spectrace.core.tla.reduction.numbers import MAX_NAMES, NumberNames
from spectrace.core.tla.reduction.operators import find_ordered_set
from spectrace.core.tla.reduction.strings import find_string_ordering
from spectrace.core.tla.replay import is_level
from spectrace.core.tla.semantics.errors import EvaluationError, OrderMatters
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.order import Order
from spectrace.core.tla.semantics.printing import show_briefly
from spectrace.core.tla.semantics.symmetry import Canonicalizer, permute
from spectrace.core.tla.semantics.terms import TRUE, Kind, Location, Term, walk
from spectrace.core.tla.semantics.values import ModelValue, State, Value

MAX_PERMUTATIONS = 1_500  # the engines list them all, and may try each on a new value
MAX_UNFOLDING = 1.5  # the most nodes for each unreduced state, when orbits are unfolded for cycles


class SymmetricSets:
    """The sets of a model that are symmetric unless a guard fails.

    Creating it raises EvaluationError for a SYMMETRY that is no set of permutations.
    """

    @with_deep_stack
    def __init__(self, evaluator: Evaluator) -> None:
        self.order = evaluator.order
        self._literals = set(self.order.list_texts())  # all other texts count as computed
        self.named: dict[str, Names] = {}
        """The sets that have a name in the spec. Reasons for a loss are kept by these names."""
        self._reasons: dict[str, str] = {}
        self._numbers: dict[Value, Value] = {}  # for the model values that stand for numbers
        self._max_permutations = MAX_PERMUTATIONS
        self.doubt = ""
        """Why the declared SYMMETRY is not proved; empty while it is."""
        with evaluator.session():
            self._analyse(evaluator)
            self._name_sets(evaluator)
        model = self.model
        constants = self._constants
        # These are all permutations that the SYMMETRY generates, except the identity. Each is a
        # dict from model values to their images.
        self._declared = Canonicalizer(evaluator).permutations
        self.declared_values = frozenset(chain(*self._declared))
        used = self.declared_values.union(*(x.names for x in constants.by_term.values()))
        unused = [name for name, values in self.named.items() if values.isdisjoint(used)]
        self._reasons |= dict.fromkeys(unused, "no action or property depends on its elements")
        # A string that is in no small set is a label, a field or data.
        sets = [x.value for x in self._flow.sources.values() if isinstance(x.value, frozenset)]
        listed = frozenset().union(*(values for values in sets if len(values) <= MAX_NAMES))
        # At first there is one set of all names, which each constant may split.
        self._sets = [frozenset(x for x in used if isinstance(x, ModelValue) or x in listed)]

        # The dict keeps one constant for each value.
        by_value = {x.value: x for x in (*constants.fields, *constants.by_term.values())}
        for constant in by_value.values():
            if not all(map(constant.names.isdisjoint, self._sets)):
                parts = [part for values in self._sets for part in self._split(values, constant)]
                self._refine(parts, f"{_quote(constant.location)} tells its elements apart")
        self._refine(self._sets, "")
        # These are uses of operators that are not listed as symmetric (operators.py).
        for term in (*constants.unknown, *self._list_asymmetric_levels()):
            place = f" at {term.location.place}" if term.location else ""
            self.give_up_all(f"`{name_effect(term)}`{place} is not known to be symmetric")
        if model.view:
            place = model.view.location.place
            reason = f"the VIEW at {place} might hide other states than it does now"
            self._refine([values & self.declared_values for values in self._sets], reason)
        if model.temporal_properties and not self._allows_temporal_orbits():
            formula = model.temporal_properties[0]
            self.give_up_all(f"{formula.name} at {formula.location.place} needs all states")

    def _allows_temporal_orbits(self) -> bool:
        is_large = len(self._declared) >= MAX_PERMUTATIONS
        return not (self.model.view or is_large or EffectRule(self.model).obstacles)

    def _analyse(self, evaluator: Evaluator) -> None:
        self.model = model = evaluator.model
        """The model to search, in which model values may stand for numbers."""
        self._constants = Constants(evaluator)
        self._flow = Flow(self._constants, [*model.list_checked_terms(), model.mark_definitions()])

    def _name_sets(self, evaluator: Evaluator) -> None:
        """Fills `named`, and puts model values in the place of numbers that are only names."""
        may_rename = not self.model.view
        numbers = NumberNames(evaluator, self._flow)
        for name, term in self._constants.name_sets().items():
            value = evaluator.evaluate(term)
            if int not in map(type, value):
                self.named[name] = value
            elif reason := self._explain_numbers(name, term, len(value)):
                self._reasons[name] = reason
            elif term in numbers.sets and not may_rename:
                self._reasons[name] = "a VIEW needs all its states"
            elif term in numbers.sets:
                self.named[name] = numbers.rename_value(numbers.sets[term])
        if numbers.sets and may_rename:
            self._numbers = numbers.originals
            self._literals.update(name.name for name in self._numbers)
            self._analyse(evaluator.copy(model=numbers.rename_model()))

    def _explain_numbers(self, name: str, term: Term, size: int) -> str:
        """Says why a set of numbers is not permuted, if it is a CONSTANT or a function's domain."""
        uses = [(use, x.type.root) for (use, _), x in self._flow.sources.items() if x.term is term]
        is_domain = any(isinstance(use, Term) and use.kind is Kind.FUNCTION for use, _ in uses)
        is_declared = any(each.name == name for each in self.model.constants)
        reader = next((own.reader for _, own in uses if own.reader), None)
        if not (reader and size <= MAX_NAMES and (is_domain or is_declared)):
            return ""
        values = ", ".join(f"{name.lower()}{n + 1}" for n in range(size))
        return (
            f"{_quote(reader.location)} may use its elements as numbers; if they are only names, "
            f"avoid that, or try model values: `{name} = {{{values}}}` in the configuration"
        )

    def _list_asymmetric_levels(self) -> list[Term]:
        """Returns the uses of `TLCGet("level")`, if the initial predicate may be asymmetric.

        With a CHOOSE or the like there, permutations of one state may lie at different depths.
        """
        for term in walk(filter(None, [self.model.init])):
            reads_names = self._flow.may_read_text(term)
            if self._constants.is_outside(term) and (reads_names or find_ordered_set(term)):
                return list(filter(is_level, list_effects(self.model.list_searched_terms())))
        return []

    def restore(self, state: State) -> State:
        """Turns a state of `model` into one of the user's model."""
        return tuple(permute(value, self._numbers, {}) for value in state)

    def restore_text(self, text: str) -> str:
        """Like `restore`, for a message that shows values."""
        for name, number in self._numbers.items():
            text = text.replace(repr(name), str(number))
        return text

    def drop(self, names: Collection[object], reason: str) -> None:
        """Gives up each set that has one of the names."""
        self._refine([values for values in self._sets if values.isdisjoint(names)], reason)

    def drop_idle(self, states: list[State]) -> None:
        """Gives up stray strings and numbers, such as unused labels, if they change no state."""
        for values in self._sets:
            is_literal = all(isinstance(x, str) or x in self._numbers for x in values)
            is_stray = is_literal and values not in self.named.values()
            if is_stray and all(len(self._split_by(values, state)) == 1 for state in states):
                self.drop(values, "no sampled state uses the elements that are alike")

    def shrink(self) -> None:
        """Makes `choose` leave out one more element, if it has one that is not declared."""
        self._max_permutations = count_permutations(self.choose()) - 1

    def give_up_all(self, reason: str) -> None:
        self._refine([], reason)

    def give_up(self, error: EvaluationError) -> None:
        """Drops the sets that may have caused an error which only the guarded model has.

        A failed guard raises OrderMatters, which names the values at fault. Any other error names
        none, so all sets are dropped.
        """
        culprit = _quote(next(iter(error.locations), None))
        if isinstance(error, OrderMatters):
            self.drop(error.values, f"{culprit} {error.text}")
        else:
            self.give_up_all(f"{culprit} may fail if elements are taken in another order")

    def list_computed(self, order: Order) -> list[str]:
        """The strings that have been computed since the analysis began, least first."""
        return [text for text in order.list_texts() if text not in self._literals]

    @with_deep_stack
    def check_strings(self, order: Order, has_failed: bool = False) -> bool:
        """Gives up all sets and returns False, if the order of computed strings may matter."""
        if not self.list_computed(order):
            return True
        if term := find_string_ordering(self.model, self._constants, has_failed):
            self.give_up_all(f"{_quote(term.location)} may depend on the order of computed strings")
        return term is None

    def choose(self) -> list[Names]:
        """Returns the sets to permute in a search, which include the declared SYMMETRY.

        The list is empty if that SYMMETRY is not proved.
        """
        if self.doubt:
            return []
        sets = self._limit_permutations()
        if self.adds_permutations(sets):
            return sets
        return list(filter(None, (values & self.declared_values for values in self._sets)))

    def adds_permutations(self, sets: list[Names]) -> bool:
        """Will a search permute these sets, or only use the declared SYMMETRY, with guards?"""
        is_possible = count_permutations(sets) <= MAX_PERMUTATIONS and not self.model.view
        return is_possible and self.compute_gain(sets) > 1

    def estimate_gain(self, sets: list[Names], states: Sequence[State]) -> float:
        """Like `compute_gain`, without the swaps that leave a typical state as it is."""
        free = [values for values in sets if not values <= self.declared_values]
        alike = ([x for values in free for x in self._split_by(values, state)] for state in states)
        return sum(count_permutations(free) / count_permutations(x) for x in alike) / len(states)

    def compute_gain(self, sets: Iterable[Names]) -> int:
        """Returns how many times more permutations the sets have than the declared SYMMETRY.

        That is the largest factor by which they can reduce the number of states.
        """
        return count_permutations(sets) // (1 + len(self._declared))

    @with_deep_stack
    def make_guarded_model(self, sets: list[Names]) -> Model:
        """Returns the model to search: it permutes these sets, and has the guards for them."""
        model = self.declare(sets) if self.adds_permutations(sets) else self.model
        moved = frozenset(chain(*sets))
        computed = self.list_computed(self.order)
        guarded = Guards(model, self._constants, self._flow, moved, computed).guard_model()
        terms = walk(guarded.list_checked_terms())
        self._literals.update(term.data for term in terms if term.kind is Kind.STRING)
        return guarded

    def declare(self, sets: list[Names]) -> Model:
        """The model with the permutations of some sets as its SYMMETRY."""
        pairs = [pair for values in sets for pair in pairwise(self.order.sort(values))]
        # The term is a dummy: `swaps` of neighbours generate the permutations in its place.
        symmetry = Formula("--reduce", TRUE, self.model.actions[0].location)
        return replace(self.model, symmetry=symmetry, swaps=tuple(pairs))

    def describe(self, values: Names) -> str:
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
        if self.model.symmetry and self.doubt:
            place = self.model.symmetry.location.place
            reason = f"the SYMMETRY at {place} is not proved; --no-symmetry leaves it out"
            left_out = [values for values in self._sets if not values <= self.declared_values]
        else:
            reason = f"at most {MAX_PERMUTATIONS:,} permutations are used"
            limited = self._limit_permutations()
            left_out = [values for values in self._sets if values not in limited]
        return obstacles + [f"{self.describe(values)}: {reason}" for values in left_out if values]

    def _split_by(self, values: Names, state: State) -> list[Names]:
        return self._split(values, Constant(state, values, None))[:-1]

    def _split(self, values: Names, constant: Constant) -> list[Names]:
        """Splits a set into the parts within which swaps leave a constant as it is.

        The values that do not occur in the constant form the last part, which may be empty. Since
        swapping is an equivalence, a value is compared only with the first of each part.
        """

        def may_swap(one: Value, other: Value) -> bool:
            image = permute(constant.value, {one: other, other: one}, {})
            is_alike = getattr(one, "type", None) == getattr(other, "type", None)
            return is_alike and image == constant.value

        parts: list[list[Value]] = []
        for value in self.order.sort(values & constant.names):
            if part := next((part for part in parts if may_swap(part[0], value)), None):
                part.append(value)
            else:
                parts.append([value])
        return [*map(frozenset, parts), values - constant.names]

    def _refine(self, sets: list[Names], reason: str) -> None:
        """Replaces the sets, and notes the reason for each named one that loses permutations."""
        for name, whole in self.named.items():
            before = count_permutations(whole & values for values in self._sets)
            if count_permutations(whole & values for values in sets) < before:
                self._reasons[name] = reason
        self._sets = [values for values in sets if len(values) > 1]
        self._sets.sort(key=lambda values: min(map(self.order.key, values)))
        if not (self.doubt or self._proves_declared()):
            self.doubt = reason

    def _proves_declared(self) -> bool:
        """Does each declared permutation move values only within the sets that were found?

        A wrong SYMMETRY loses states, and with further sets it would lose other ones.
        """
        moves = {move for permutation in self._declared for move in permutation.items()}
        return all(any(values.issuperset(move) for values in self._sets) for move in moves)

    def _limit_permutations(self) -> list[Names]:
        """Takes undeclared elements from the largest sets, until few enough permutations remain."""
        sets = list(self._sets)
        while count_permutations(sets) > self._max_permutations:
            shrinkable = [values for values in sets if values - self.declared_values]
            if not shrinkable:
                return []
            largest = max(shrinkable, key=len)
            last = self.order.sort(largest - self.declared_values)[-1]
            sets = [values - {last} for values in sets]
        return [values for values in sets if len(values) > 1]

    def _format_set(self, values: Names) -> str:
        return "{" + ", ".join(map(show_briefly, self.restore(self.order.sort(values)))) + "}"


def count_permutations(sets: Iterable[Collection[Value]]) -> int:
    return prod(factorial(len(values)) for values in sets)


def _quote(location: Location | None) -> str:
    return f"`{location.text}` at {location.place}" if location else "an expression"
