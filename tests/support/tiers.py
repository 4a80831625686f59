"""Cases for `parametrize` that only `pytest -m long` runs. README.md describes the tiers."""

from __future__ import annotations

import pytest


def long(*values: object) -> object:
    """A case that is too long for CI."""
    return pytest.param(*values, marks=pytest.mark.long)


def chunks(count: int, always: int = 1) -> list[object]:
    """The cases `range(count)` of a seeded test; all but the first `always` are long."""
    return [*range(always), *map(long, range(always, count))]


def split_seeds(count: int, size: int, in_ci: int) -> list[object]:
    """Long cases of `size` seeds each, and a shorter one for CI."""
    return [range(in_ci), *(long(range(size * i, size * (i + 1))) for i in range(count))]
