"""Decides when two states of a TLA+ model count as one, under SYMMETRY and VIEW as in TLC.

A search in Python stores a state under the key that `Canonicalizer` gives it. With a SYMMETRY,
every permutation of the group is applied to the model values in the state, and the least result in
TLC's order of values (order.py) stands for them all. With a VIEW, the key is the value of that
expression in the least state.
"""

from __future__ import annotations

from collections.abc import Hashable

from spectrace.core.tla.semantics.errors import EvaluationError, OrderMatters
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.operands import expand
from spectrace.core.tla.semantics.printing import describe
from spectrace.core.tla.semantics.values import (
    Function,
    ModelValue,
    State,
    Value,
    is_set,
    make_function,
)

Permutation = dict[Value, Value]
"""A permutation has entries only for the model values or strings that it moves."""

_CACHE_SIZE = 500_000
ORBIT_SHARE = 0.2  # of the permutations: for a larger orbit, trying them all is quicker


class GuardFailedAhead(Exception):
    """A guard of `--reduce` fails in a reachable state that the search has not yet got to."""

    def __init__(self, state: State, error: OrderMatters) -> None:
        super().__init__(error.text)
        self.state = state
        self.error = error


class NeedsAllStates(Exception):
    """The temporal properties are not decided on the orbits, for the reason that it has as text."""


class Canonicalizer:
    """Gives each state the key by which the search recognises it."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = evaluator
        self.permutations = _close_group(_read_permutations(evaluator))
        """The group that SYMMETRY generates, without the identity."""
        # For each permutation, a cache of the images of values.
        self._renamed: list[dict[Value, Value]] = [{} for _ in self.permutations]
        # The generators of the symmetry of `--reduce`, until an orbit is too large to list.
        self._swaps = _read_permutations(evaluator) if evaluator.model.swaps else []
        self._least: dict[State, State] = {}  # for the states of the listed orbits

    def key(self, state: State) -> Hashable:
        """The VIEW of the least permutation of the state."""
        least = self.least(state) if self.permutations else state
        view = self._evaluator.model.view
        return least if view is None else (expand(self._evaluator.evaluate(view.term, least)),)

    def least(self, state: State) -> State:
        if self._swaps and state not in self._least and len(self._least) < _CACHE_SIZE:
            self._list_orbit(state)
        if self._least and state in self._least:
            return self._least[state]
        least = state
        for permutation, renamed in zip(self.permutations, self._renamed, strict=True):
            if len(renamed) * len(self.permutations) > _CACHE_SIZE:
                renamed.clear()
            if self._is_less(state, least, permutation, renamed):
                least = tuple([permute(value, permutation, renamed) for value in state])
        return least

    def _list_orbit(self, state: State) -> None:
        """Notes the least of a small orbit. Six flags have 720 permutations, but 64 states."""
        orbit = {state}
        pending = [state]
        while pending:
            if len(orbit) > ORBIT_SHARE * len(self.permutations):
                self._swaps = []
                return
            last = pending.pop()
            images = {permute(last, swap, {}) for swap in self._swaps}
            pending += images - orbit
            orbit |= images
        indices = self._evaluator.model.comparison_order or range(len(state))
        least = min(orbit, key=lambda each: [self._evaluator.order.key(each[n]) for n in indices])
        self._least |= dict.fromkeys(orbit, least)

    def _is_less(
        self, state: State, least: State, permutation: Permutation, renamed: dict[Value, Value]
    ) -> bool:
        """Does the permuted state come before `least`?"""
        order_key = self._evaluator.order.key
        for index in self._evaluator.model.comparison_order or range(len(state)):
            image = permute(state[index], permutation, renamed)
            if image != least[index]:
                return bool(order_key(image) < order_key(least[index]))
        return False


def permute(value: Value, permutation: Permutation, renamed: dict[Value, Value]) -> Value:
    """A value with its model values renamed. `renamed` holds earlier results."""
    value = expand(value)
    kind = type(value)
    if kind is ModelValue or kind is str:
        return permutation.get(value, value)
    if kind is not tuple and kind is not frozenset and kind is not Function:
        return value
    image = renamed.get(value)
    if image is None:
        parts = value.items() if kind is Function else value
        image = renamed[value] = kind([permute(part, permutation, renamed) for part in parts])
        if kind is Function and 1 in image:  # its keys may have been renamed to 1..n
            image = renamed[value] = make_function(image)
    return image


def _read_permutations(evaluator: Evaluator) -> list[Permutation]:
    symmetry = evaluator.model.symmetry
    if symmetry is None:
        return []
    if swaps := evaluator.model.swaps:
        return [{one: other, other: one} for one, other in swaps]
    functions = evaluator.evaluate(symmetry.term)
    permutations = []
    for function in evaluator.elements(functions) if is_set(functions) else [None]:
        # This is the one element of `Permutations({})`.
        if function == ():
            continue
        if function is None or not _is_permutation(function):
            error = EvaluationError(
                "SYMMETRY needs a set of permutations of model values, but found "
                + describe(functions if function is None else function),
                "define it as `Permutations(S)`, where the configuration gives S model values",
            )
            error.add_term(symmetry.term)
            raise error
        permutations.append({old: new for old, new in function.items() if old is not new})
    return permutations


def _is_permutation(function: Value) -> bool:
    if type(function) is not Function or any(type(key) is not ModelValue for key in function):
        return False
    return set(function.values()) == function.keys()


def _close_group(generators: list[Permutation]) -> list[Permutation]:
    """Returns all products of the generators, except the identity."""
    group: list[Permutation] = [{}]
    seen: set[frozenset[tuple[ModelValue, ModelValue]]] = {frozenset()}
    needed: list[Permutation] = []
    for generator in generators:
        if frozenset(generator.items()) in seen:
            continue
        needed.append(generator)
        for element in group:  # it grows during the loop
            for factor in needed:
                product = _compose(element, factor)
                if frozenset(product.items()) not in seen:
                    seen.add(frozenset(product.items()))
                    group.append(product)
    return group[1:]


def _compose(first: Permutation, second: Permutation) -> Permutation:
    images = second | {old: second.get(new, new) for old, new in first.items()}
    return {old: new for old, new in images.items() if old != new}
