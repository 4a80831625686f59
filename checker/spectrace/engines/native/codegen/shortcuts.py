"""Optimisations of the machine code.  Each can be switched off, without a change in the results."""

from __future__ import annotations

from spectrace.base.fast_dataclass import dataclass


@dataclass(frozen=True)
class Shortcuts:
    """certain: leave out checks that cannot fail.  sinking: move quantifiers inwards.  lanes:
    evaluate quantifiers without jumps.  filters: filter sets in place, and only if a step changed a
    variable that the filter reads.  pieces: evaluate only the parts of a property whose variables
    have changed.  touched: skip properties none of whose variables have changed.
    """

    certain: bool = True
    sinking: bool = True
    lanes: bool = True
    filters: bool = True
    pieces: bool = True
    touched: bool = True


ALL = Shortcuts()

__all__ = ["ALL", "Shortcuts"]
