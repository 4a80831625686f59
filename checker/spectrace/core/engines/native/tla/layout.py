"""Where the variables of a state are in a row, and which words tell it from other states."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from spectrace.core.tla.semantics.terms import Kind, Term


@dataclass(frozen=True)
class Layout:
    """A row is a key, which may be empty, and then the ids of a state."""

    places: tuple[int, ...]
    """The position of each variable among the ids."""
    size: int
    """The number of these positions. The level follows them, if states hold it."""
    state_words: int
    key_words: int
    compared: int
    """How many of a row's first words tell it from others; 0 for all."""

    def place_of(self, name: Term) -> int:
        """The position of a VARIABLE or NEXT term, or of the level."""
        index: int = name.data.index
        return self.places[index] if index < len(self.places) else self.size

    def arrange(self, ids: Sequence[int]) -> list[int]:
        """Puts the id of each variable in its place."""
        arranged = [0] * self.size
        for place, value in zip(self.places, ids, strict=True):
            arranged[place] = value
        return arranged


def plan_layout(variables: int, view: Term | None, has_symmetry: bool, has_level: bool) -> Layout:
    """view: a TUPLE of its parts. One that only lists variables needs no key: they come first."""
    if view and view.operands and not has_symmetry:
        shown = {part.data.index for part in view.operands if part.kind is Kind.VARIABLE}
        if len(shown) == len(view.operands) and max(shown) < variables:
            return _put_first(sorted(shown), variables, has_level)
    if view:
        key_words = max(1, _count_words(len(view.operands)))
    else:
        key_words = _count_words(variables) if has_symmetry or has_level else 0
    state_words = _count_words(variables + has_level)
    return Layout(tuple(range(variables)), variables, state_words, key_words, key_words)


def plan_layout_with_action(variables: int, view: Term, has_level: bool) -> Layout:
    """The key ends with a word that is not compared, for the action that has reached the state."""
    compared = _count_words(len(view.operands))
    state_words = _count_words(variables + has_level)
    return Layout(tuple(range(variables)), variables, state_words, compared + 1, compared)


def _put_first(shown: list[int], variables: int, has_level: bool) -> Layout:
    compared = _count_words(len(shown))
    hidden = [index for index in range(variables) if index not in shown]
    places = {index: place for place, index in enumerate(shown)}
    places |= {index: place for place, index in enumerate(hidden, 2 * compared)}
    size = 2 * compared + len(hidden)
    ordered = tuple(places[index] for index in range(variables))
    return Layout(ordered, size, _count_words(size + has_level), 0, compared)


def _count_words(ids: int) -> int:
    return (ids + 1) // 2
