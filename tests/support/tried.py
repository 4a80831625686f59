"""Hypothesis tests with few examples in the default run and many in the slow one."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings

Test = Callable[..., None]


def tried(few: int, many: int, *strategies: Any) -> Callable[[Test], Test]:
    """A decorator that runs a test with `few` examples, and with `many` as a slow test."""
    return partial(_test, few, many, strategies)


def _test(few: int, many: int, strategies: tuple[Any, ...], function: Test) -> Test:
    @pytest.mark.parametrize("examples", [few, pytest.param(many, marks=pytest.mark.slow)])
    def test(examples: int) -> None:
        configured = settings(
            max_examples=examples, deadline=None, suppress_health_check=list(HealthCheck)
        )
        configured(given(*strategies)(function))()

    test.__doc__ = function.__doc__
    return test
