"""A failed result is false, which a proof must not take for the absence of a result."""

from contextlib import nullcontext
from unittest.mock import MagicMock, Mock

import pytest
import z3

import spectrace
from spectrace.core.engines.results import Result, Verdict
from spectrace.proofs import api
from spectrace.proofs.smt.unbounded.fixed import cti
from spectrace.proofs.tla import api as tla

pytestmark = pytest.mark.verdict
FAILURE = Result(Verdict.VIOLATED, "Safe")


def replace_all(monkeypatch, module, **values):
    for name, value in values.items():
        monkeypatch.setattr(module, name, value)


@pytest.mark.parametrize("before", [FAILURE, None], ids=["outside", "inside"])
def test_a_large_step_counts_only_from_a_state_of_the_hypothesis(before, monkeypatch):
    query = Mock(kind=cti.PRESERVED)
    replay = Mock(find_violation=lambda *target: FAILURE if target else before)
    replace_all(
        monkeypatch,
        cti,
        _encode_failure=Mock(),
        _list_paths=lambda *_: [(0, Mock(), None)],
        SmallState=MagicMock(),
        Decoder=Mock(),
        Replay=lambda *_, **__: replay,
        timeouts=Mock(check=lambda *_, **__: z3.sat),
        z3=Mock(sat=z3.sat),
    )
    assert cti.find_large_cti(Mock(), [query]) == (None if before is FAILURE else (query, FAILURE))


@pytest.mark.parametrize("is_silent", [True, False])
def test_a_second_attempt_without_a_result_keeps_the_failure_of_the_first(is_silent, monkeypatch):
    first, second = MagicMock(doubt=None, __bool__=lambda _: False), Mock()
    replace_all(
        monkeypatch,
        tla,
        _may_overflow=lambda _: True,
        _is_silent=lambda x: is_silent and x is second,
        encoding_in_time=lambda _: nullcontext(),
        Attempt=lambda *_, **__: Mock(run=lambda _: second),
    )
    _, result = tla._prove_with_guesses(Mock(run=lambda _: first), Mock())
    assert result is (first if is_silent else second)


@pytest.mark.parametrize("refuted", [FAILURE, None], ids=["refuted", "open"])
def test_a_module_that_is_not_encoded_in_time_shows_its_failure(refuted, monkeypatch):
    replace_all(
        monkeypatch,
        tla,
        _announcing_delay=lambda _: nullcontext(),
        translate=lambda _: Mock(refute_unencoded=lambda: refuted),
        _prove=Mock(side_effect=tla.EncodingTimeout.__new__(tla.EncodingTimeout)),
    )
    with pytest.raises(tla.EncodingTimeout) if refuted is None else nullcontext():
        assert tla.prove_module(Mock(), Mock(), None)[1] is refuted


def test_no_search_follows_a_proof_whose_initial_states_only_the_solver_can_list(monkeypatch):
    search = Mock()
    replace_all(
        monkeypatch,
        api,
        _claim_of_proof=Mock(),
        has_large_start=lambda _: True,
        _search_unproved=search,
    )
    assert api._audit(Mock(), Mock(), None, "") is None
    assert not search.called


def test_a_report_of_the_quantifiers_is_no_claim_to_search_behind():
    text = "protocol p\nvar on: bool = true\ninvariant On: on\n"  # it deadlocks at once
    assert spectrace.prove(text, unbounded=True, show="epr").exit == 0
