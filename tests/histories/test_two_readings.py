"""A history that can be read in two ways is accepted only if both readings are."""

from types import SimpleNamespace

import pytest

from spectrace.histories import api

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
    result = api._reconcile(make_result(first), second and make_result(second))
    assert (result.provisional, result.warnings) == (verdict, warnings)


@pytest.mark.parametrize(
    ("first", "second", "verdict"),
    [
        ("accept", "reject", "inconclusive"),
        ("accept", "inconclusive", "accept"),
        ("inconclusive", "accept", "inconclusive"),
    ],
)
def test_a_reply_that_may_mean_null(first, second, verdict, monkeypatch):
    monkeypatch.setattr(api, "find_absent_replies", lambda _: {"404": "get 404"})
    results = [make_result(first), make_result(second)]
    results[0].not_checked = [SimpleNamespace(subject="get 404", is_excused=False)]
    assert api._judge_absent_replies(lambda _: results.pop(0), set()).provisional == verdict
