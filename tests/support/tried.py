"""Hypothesis tests with few examples in the default run and many in the slow one."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from tiers import long

Test = Callable[..., None]


def tried(few: int, many: int, *strategies: Any) -> Callable[[Test], Test]:
    """Runs a test with `few` examples, with more as a slow test, and with `many` as a long one."""
    return partial(_test, few, many, strategies)


def _test(few: int, many: int, strategies: tuple[Any, ...], function: Test) -> Test:
    more = pytest.param(few + many // 5, marks=pytest.mark.slow)

    @pytest.mark.parametrize("examples", [few, more, long(many)])
    def test(examples: int) -> None:
        configured = settings(
            max_examples=examples, deadline=None, suppress_health_check=list(HealthCheck)
        )
        configured(given(*strategies)(function))()

    test.__doc__ = function.__doc__
    return test
