"""What a step changes in a state, as text in either language."""

from __future__ import annotations

from collections.abc import Mapping

from spectrace.core.base.fast_dataclass import dataclass

MAX_LINE_LENGTH = 100  # a longer change of a set or sequence is shown as a difference
REMOVED = "(removed)"  # the new value of a location that no longer exists
LOOP_HEADING = "repeat forever"  # before the cycle of a lasso
STUTTERING = "then stutter forever"  # after a lasso whose cycle has no step


@dataclass(frozen=True)
class StateChange:
    """A location of the state whose value changes."""

    path: str
    """The location, as a spec would write it: `log[N1].term`."""
    old: str
    new: str
    short: str | None = None
    """For a long set or sequence: only the difference."""


def compare_texts(old: Mapping[str, str], new: Mapping[str, str]) -> list[StateChange]:
    """The locations whose texts differ. The old text of a new location is empty."""
    return [
        StateChange(path, old.get(path, ""), new.get(path, REMOVED))
        for path in dict.fromkeys([*old, *new])
        if old.get(path) != new.get(path)
    ]
