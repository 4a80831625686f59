"""Switches for the optimisations of the code generator. None of them changes any result.

All are on by default. tests/engines/test_shortcuts.py switches them off to compare the results.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import dataclass


@dataclass(frozen=True)
class Shortcuts:
    """Which optimisations are on."""

    certain: bool = True  # leave out checks that cannot fail
    miniscoping: bool = True  # move quantifiers inwards
    lanes: bool = True  # evaluate quantifiers without branches
    filters: bool = True  # filter sets in place, and only if a variable that is read has changed
    pieces: bool = True  # evaluate only the parts of a property whose variables have changed
    touched: bool = True  # skip properties none of whose variables have changed
    repeats: bool = True  # keep the values of costly expressions that loops come back to
    counting: bool = True  # count elements instead of listing subsets


ALL = Shortcuts()
