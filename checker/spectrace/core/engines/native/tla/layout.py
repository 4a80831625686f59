"""Where the variables of a state are in a row, and which words tell it from other states."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from spectrace.core.engines.native.tla.partition import Column
from spectrace.core.tla.semantics.terms import Kind, Term


@dataclass(frozen=True)
class Layout:
    """A row is a key, which may be empty, and then the ids of a state. Its text is saved."""

    places: tuple[int, ...]
    """The position of each variable among the ids."""
    size: int
    """The number of these positions. The level follows them, if states hold it."""
    state_words: int
    key_words: int
    compared: int
    """How many of a row's first words tell it from others; 0 for all."""
    widths: tuple[int, ...] = field(repr=False)
    """How many ids each variable has (partition.py)."""

    def place_of(self, name: Term) -> int:
        """The position of a VARIABLE or NEXT term, or of the level."""
        index: int = name.data.index
        offset = name.data.offset if isinstance(name.data, Column) else 0
        return self.places[index] + offset if index < len(self.places) else self.size

    def list_places(self, index: int) -> range:
        """The positions in a state of all ids of a variable."""
        return range(self.places[index], self.places[index] + self.widths[index])

    def arrange(self, ids: Sequence[Sequence[int]]) -> list[int]:
        """Puts the ids of each variable in their places."""
        arranged = [0] * self.size
        for place, own in zip(self.places, ids, strict=True):
            arranged[place : place + len(own)] = own
        return arranged


def plan_layout(
    widths: tuple[int, ...], view: Term | None, has_symmetry: bool, has_level: bool
) -> Layout:
    """view: a TUPLE of its ids. One that only lists variables needs no key: they come first."""
    if view and view.operands and not has_symmetry:
        shown = {part.data.index for part in view.operands if part.kind is Kind.VARIABLE}
        shown &= set(range(len(widths)))
        are_variables = all(part.kind is Kind.VARIABLE for part in view.operands)
        if are_variables and sum(widths[index] for index in shown) == len(view.operands):
            return _put_first(sorted(shown), widths, has_level)
    if view:
        key_words = max(1, _count_words(len(view.operands)))
    else:
        key_words = _count_words(sum(widths)) if has_symmetry or has_level else 0
    return _keep_order(widths, has_level, key_words, key_words)


def plan_layout_with_action(widths: tuple[int, ...], view: Term, has_level: bool) -> Layout:
    """The key ends with a word that is not compared, for the action that has reached the state."""
    compared = _count_words(len(view.operands))
    return _keep_order(widths, has_level, compared + 1, compared)


def _keep_order(widths: tuple[int, ...], has_level: bool, key_words: int, compared: int) -> Layout:
    places = tuple(sum(widths[:index]) for index in range(len(widths)))
    size = sum(widths)
    return Layout(places, size, _count_words(size + has_level), key_words, compared, widths)


def _put_first(shown: list[int], widths: tuple[int, ...], has_level: bool) -> Layout:
    compared = _count_words(sum(widths[index] for index in shown))
    hidden = [index for index in range(len(widths)) if index not in shown]
    places = [0] * len(widths)
    for size, indices in ((0, shown), (2 * compared, hidden)):
        for index in indices:
            places[index] = size
            size += widths[index]
    return Layout(tuple(places), size, _count_words(size + has_level), 0, compared, widths)


def _count_words(ids: int) -> int:
    return (ids + 1) // 2
