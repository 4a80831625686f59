"""A history that can be read in two ways is accepted only if both readings are."""

from types import SimpleNamespace

import pytest

from spectrace.histories.api import _reconcile

pytestmark = pytest.mark.verdict


def make_result(verdict):
    history = SimpleNamespace(questions=["which?"])
    return SimpleNamespace(
        provisional=verdict, reason=None, history=history, warnings=[], seconds=0
    )


@pytest.mark.parametrize(
    ("first", "second", "verdict", "warnings"),
    [
        ("accept", "accept", "accept", []),
        ("accept", "reject", "inconclusive", []),
        ("reject", "accept", "inconclusive", []),
        ("accept", None, "inconclusive", []),
        ("reject", "reject", "reject", []),
        ("reject", None, "reject", []),
        ("reject", "inconclusive", "reject", ["which?"]),
    ],
)
def test_the_verdict_of_two_readings(first, second, verdict, warnings):
    result = _reconcile(make_result(first), second and make_result(second))
    assert (result.provisional, result.warnings) == (verdict, warnings)
