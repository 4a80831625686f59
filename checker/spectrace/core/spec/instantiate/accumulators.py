"""Finds a finite type for a value that a fold or a recursion computes from its own earlier values.

In `reduce(lambda total, x: total + x, q, 0)`, the type of `total` grows with each round: 0..0,
0..3, 0..6. The body is compiled only once, so it needs one type for all rounds. A size that keeps
growing therefore becomes a *capacity* (../typed/capacities.py): a guess that is checked at run
time, and raised if it overflows. The guess continues the growth linearly, which is enough for a sum
or for a sequence that is appended to.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.capacities import (
    LOWER_PREFIX,
    MAX_UNSIZED_SET,
    UPPER_PREFIX,
    Capacity,
    get_capacity,
)
from spectrace.core.spec.typed.subtyping import join, max_elements

EXACT_ROUNDS = 2  # most types stop growing within so many rounds, and need no guess


class GrowingType:
    """A type that is enlarged until it holds all that is computed from its values.

    name: the beginning of the names of its capacities.
    rounds: how often a new value may be computed.
    capacities: those of the model.
    used: gets the capacities that this type depends on.
    """

    def __init__(
        self,
        first: types.Type,
        name: str,
        rounds: int,
        capacities: Mapping[str, int],
        used: dict[str, Capacity],
    ) -> None:
        self.type = first
        self.name = name
        self.rounds = rounds
        self.capacities = capacities
        self.used = used
        self.changes = 0
        self.guessed: set[str] = set()

    def include(self, computed: types.Type) -> bool:
        """Makes room for a computed value. Returns whether the type has changed."""
        progress = self.type, len(self.guessed)
        joined = join(self.type, computed)
        is_exact = self.changes < EXACT_ROUNDS
        self.type = joined if is_exact else self._widen(self.type, joined, self.name)
        has_changed = (self.type, len(self.guessed)) != progress
        self.changes += has_changed
        return has_changed

    def _widen(self, old: types.Type, new: types.Type, name: str) -> types.Type:
        """Returns `new`, with a capacity for each size in which it exceeds `old`."""
        if old == new:
            return old
        if type(old) is not type(new) or isinstance(new, types.Union):
            return new
        positions = enumerate(types.children(old))

        def widen_part(part: types.Type) -> types.Type:
            i, before = next(positions)
            return self._widen(before, part, f"{name}.{i}")

        wide = types.rebuild(new, widen_part)
        match old, wide:
            case types.Int(), types.Int():
                low = self._guess(old.lo, wide.lo, LOWER_PREFIX + name)
                return types.Int(low, self._guess(old.hi, wide.hi, UPPER_PREFIX + name))
            case types.Set(), types.Set(elem):
                if types.card(elem) <= MAX_UNSIZED_SET or (old.cap is None and elem == old.elem):
                    return types.Set(elem)
                size = max_elements(old)
                # The type of a computed set often has no size, so assume one more element a round.
                return types.Set(elem, self._guess(size, size + 1, name))
        if isinstance(old, types.Seq | types.BagOf) and isinstance(wide, types.Seq | types.BagOf):
            return replace(wide, cap=self._guess(old.cap, wide.cap, name))
        return wide

    def _guess(self, old: Any, new: Any, name: str) -> Any:
        if old == new or (name in self.guessed and isinstance(old, Capacity)):
            return old
        self.guessed.add(name)
        least = self.used[name] = get_capacity(self.capacities, name)
        extreme = min if name.startswith(LOWER_PREFIX) else max
        return Capacity(extreme(least, new + (new - old) * self.rounds), name)


def least_type(t: types.Type) -> types.Type:
    """Returns a finite type, in which the sizes that t leaves open are as small as possible."""
    match t:
        case types.Int(None, _) | types.Int(_, None):
            number = t.lo or t.hi or 0
            return types.Int(number, number)
        case types.Seq(elem, None) | types.BagOf(elem, None):
            return replace(t, elem=least_type(elem), cap=0)
    return types.rebuild(t, least_type)


def count_elements(t: types.Type) -> int:
    """Guesses how many steps it takes to go through a value of this type, or to count it down."""
    match t:
        case types.Int(int(lo), int(hi)):
            return 1 + max(hi, -lo, hi - lo)
        case types.Set():
            return int(max_elements(t))
        case types.Seq(_, int(size)) | types.BagOf(_, int(size)):
            return size
    return types.card(t) if types.is_scalar(t) else sum(map(count_elements, types.children(t)))
