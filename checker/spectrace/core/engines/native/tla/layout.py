"""Plans how a TLA+ state is laid out in a *row*, the array of 64-bit words that the search stores.

A value is a 32-bit id, so a word holds two. A variable has one id, or several if it is split into
parts (partition.py). If the spec reads `TLCGet("level")`, the *level* follows as one more id.

The search takes two rows for the same state if their first `compared` words are equal. Under VIEW
or SYMMETRY these words are a *key*, the value of the view or the canonical state, and the state
follows as it was found. For the variables x, y and z, with `|` between words:

    plain              x y | z -                   the whole row is compared
    VIEW <<x + y, z>>  x+y z | x y | z -           a key of one word
    VIEW <<y>>         y - | x z                   no key: y comes first, and one word is compared
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from spectrace.core.engines.native.tla.partition import Column
from spectrace.core.tla.semantics.terms import Kind, Term


@dataclass(frozen=True)
class Layout:
    """The positions in a row, which is a key (maybe empty) and then the ids of a state.

    Its `repr` is hashed into checkpoints, so changing it invalidates saved searches.
    """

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
    """Returns the layout for variables with these numbers of ids.

    view: a TUPLE with a term for each id of the view. A view that only lists variables needs no
    key.
    """
    # The view must have each id of the shown variables once. The level has an index beyond the
    # variables, so a view with it gets a key.
    if view and view.operands and not has_symmetry:
        shown = {part.data.index for part in view.operands if part.kind is Kind.VARIABLE}
        shown &= set(range(len(widths)))
        are_variables = all(part.kind is Kind.VARIABLE for part in view.operands)
        if are_variables and sum(widths[index] for index in shown) == len(view.operands):
            return _put_first(sorted(shown), widths, has_level)
    if view:
        key_words = max(1, _count_words(len(view.operands)))
    else:
        # The key is the canonical state, or the state without its level.
        key_words = _count_words(sum(widths)) if has_symmetry or has_level else 0
    return _keep_order(widths, has_level, key_words, key_words)


def plan_layout_with_action(widths: tuple[int, ...], view: Term, has_level: bool) -> Layout:
    """Returns a layout whose key ends with an uncompared word: the action that led to the state."""
    compared = _count_words(len(view.operands))
    return _keep_order(widths, has_level, compared + 1, compared)


def _keep_order(widths: tuple[int, ...], has_level: bool, key_words: int, compared: int) -> Layout:
    places = tuple(sum(widths[:index]) for index in range(len(widths)))
    size = sum(widths)
    return Layout(places, size, _count_words(size + has_level), key_words, compared, widths)


def _put_first(shown: list[int], widths: tuple[int, ...], has_level: bool) -> Layout:
    """Returns a layout without a key, in which the variables `shown` fill the compared words."""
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
