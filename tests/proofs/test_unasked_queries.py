"""A query that nobody has asked is not proved, wherever a time limit falls."""

from dataclasses import replace

import pytest

import spectrace
from spectrace.proofs.lemmas import find
from spectrace.proofs.lemmas.proving import make_attempt
from spectrace.proofs.lemmas.result import OUT_OF_TIME
from spectrace.proofs.proof import Settings

pytestmark = pytest.mark.verdict
ALONE = """protocol alone
sort Node
process Node
    var is_done: bool = false
    action Finish
        require len(Node) == 1
        is_done := true
invariant Busy: forall n: Node. not is_done[n]
instance two: Node = 2
"""


@pytest.mark.parametrize("unbounded", [False, True])
def test_an_encoded_proof_without_answers_does_not_hold(unbounded):
    attempt = make_attempt(spectrace.bind(ALONE, sizes={"Node": 1}), Settings(), unbounded)
    attempt.encode_once()
    assert attempt.proof.verdict == "unknown"


@pytest.mark.slow
def test_walks_that_use_up_the_time_of_the_first_attempt_prove_nothing(monkeypatch):
    ask = find.ask_until_unproved

    def ask_too_late(attempt):
        attempt.settings = replace(attempt.settings, end=1e-9)
        return ask(attempt)

    monkeypatch.setattr(find, "ask_until_unproved", ask_too_late)
    monkeypatch.setattr(find, "find_violation", lambda *_: None)
    monkeypatch.setattr(find.Finder, "_search", lambda _: OUT_OF_TIME)
    monkeypatch.setattr(find.Finder, "explain_failure", lambda *_: None)
    result = spectrace.prove(ALONE, unbounded=True, find_lemmas=True, audit=False, jobs=1)
    assert result.verdict == "violated"
