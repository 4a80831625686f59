"""A proof of the invariants is no pass beside a deadlock, or beside a property that was left out."""

import pytest

import spectrace
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.core.interface.search import Result, Verdict
from spectrace.core.interface.spec import SpecReport
from spectrace.proofs import any_size, api, first_states, induction, walks
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.result import Bounded

pytestmark = pytest.mark.verdict


@pytest.fixture(autouse=True)
def no_walks(monkeypatch):
    """They would only spend time on compiling."""
    monkeypatch.setattr(walks, "walk", lambda *_: None)


def prove(text, **options):
    return spectrace.prove(text, **{"unbounded": False, "jobs": 1, "audit": False} | options)


ECHO = """message Ping
single process Sender
    var has_sent: bool = false
    action Send
        require not has_sent
        has_sent := true
        send Ping
single process Receiver
    var has_got: bool = false
    on Ping
        has_got := true
invariant Sent: has_sent == (sent Ping) and (has_got implies has_sent)
"""
METHODS = {"induction": {}, "bmc": {"method": "bmc"}, "any size": {"unbounded": True}}


@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize(
    ("terminal", "deadlock", "code"),
    [("not has_sent", True, 11), ("has_got", True, 0), ("not has_sent", False, 0)],
    ids=["stuck", "finished", "not asked"],
)
def test_an_old_message_hides_no_deadlock(method, terminal, deadlock, code):
    result = prove(f"{ECHO}terminal: {terminal}\n", deadlock=deadlock, **METHODS[method])
    assert result.exit == code, str(result)
    assert result.verdict == ("deadlock" if code else "holds")
    assert not (code and any(x.kind == "deadlock" for x in result.not_checked))


@pytest.mark.parametrize("method", ["induction", "bmc"])
def test_without_terminal_a_state_that_no_longer_changes_is_listed_once(method):
    result = prove(ECHO, **METHODS[method])
    assert result.exit == 0 and [x.kind for x in result.not_checked].count("deadlock") == 1


def test_no_state_is_listed_if_there_are_too_many_initial_ones(monkeypatch):
    monkeypatch.setattr(api, "has_large_start", lambda _: True)
    result = prove(f"{ECHO}terminal: not has_sent\n", unbounded=True)
    assert result.verdict == "holds" and "deadlock" in [x.kind for x in result.not_checked]


@pytest.mark.parametrize(
    ("verdict", "is_listed"), [(Verdict.UNKNOWN, True), (Verdict.DEADLOCK, False)]
)
def test_a_bounded_check_of_a_large_instance_lists_deadlocks_unless_it_shows_one(
    verdict, is_listed
):
    report = SpecReport(spectrace.bind(ECHO), Result(verdict))
    result = Bounded(ProveArguments(ECHO), report, is_general=True)
    assert any(x.kind == "deadlock" for x in result.not_checked) == is_listed


def test_a_failed_proof_is_not_replaced_by_a_deadlock():
    result = prove(f"{ECHO}terminal: not has_sent\ninvariant Early: not has_got\n")
    assert (result.verdict, result.data()["property"]) == ("violated", "Early")


def test_a_failed_proof_is_not_replaced_by_a_hang(monkeypatch):
    monkeypatch.setattr(walks, "find_hang", None)
    text = f"{ECHO}liveness Never: eventually false\ninvariant Early: not has_got\n"
    assert prove(text, audit=True).exit == 12


@pytest.mark.parametrize(
    ("suffice", "claim", "verdict"),
    [(True, "n >= 0", "holds"), (False, "n >= 0", "unknown"), (False, "n < 2", "violated")],
)
def test_a_guessed_capacity_is_no_proof_unless_it_suffices(suffice, claim, verdict, monkeypatch):
    guess = api.with_trial_capacities
    monkeypatch.setattr(api, "with_trial_capacities", lambda x, **_: (guess(x)[0], False))
    monkeypatch.setattr(induction, "capacities_suffice", lambda _: suffice)
    text = "var n: int = 0\naction Step\n    require n < 2\n    n += 1\nterminal: true\n"
    result = prove(f"{text}invariant Claim: {claim}\n")
    assert (result.verdict, bool(result.proof.assumed)) == (verdict, verdict == "unknown")


def test_an_error_is_found_in_what_a_proof_cannot_encode(monkeypatch):
    def search(instance, _):
        return SpecReport(instance, ReferenceSearch(instance, None, False).run())

    monkeypatch.setattr(any_size, "search_counterexample", search)
    odd = "var q: seq[0..1, 1] = [0]\nreachable Odd: reduce(lambda r, x: r // x, q, 1) == 0\n"
    result = prove(ONCE + odd, unbounded=True, deadlock=False)
    assert result.exit == 75 and result.lines()[1].startswith("evaluation error: ")
    monkeypatch.setattr(any_size, "search_unencoded", None)  # a failure needs no second one
    assert prove(f"{ONCE}invariant Zero: n == 0\n", unbounded=True, deadlock=False).exit == 12


ONCE = """var n: 0..1 = 0
action Step
    require n == 0
    n := 1
invariant Small: n <= 1
"""


@pytest.mark.parametrize(
    "declared", ["", 'instance one: not_checked "deadlock"\n'], ids=["plain", "declared"]
)
def test_a_deadlock_that_the_audit_shows_is_the_verdict(declared):
    result = prove(ONCE + declared, unbounded=True, audit=True)
    assert (result.verdict, result.exit) == ("deadlock", 11)


def test_a_proof_without_a_property_is_no_pass():
    text = ONCE.replace("invariant Small: n <= 1", "reachable One: n == 1")
    assert prove(text, unbounded=True).exit == 11  # the search for deadlocks is no audit
    result = prove(text, unbounded=True, deadlock=False)
    assert (result.verdict, result.exit) == ("unknown", 20)
    assert result.lines()[1].startswith("unknown: ") and result.data()["verdict"] == "unknown"


def test_a_search_for_a_hang_that_a_limit_has_ended_is_no_pass(monkeypatch):
    def run_out(*_):
        raise TimeLimitExceeded

    text = f"{ONCE}liveness Ends: eventually n == 1\nterminal: n == 1\n"
    assert prove(text, audit=True).exit == 0
    monkeypatch.setattr(walks, "walk", run_out)
    result = prove(text, audit=True)
    assert (result.verdict, result.exit) == ("unknown", 20)


VOTES = """sort Node
message Vote
process Node
    var has_voted: bool = false
    var has_heard: bool = false
    action Cast
        require not has_voted
        has_voted := true
        send Vote
    on Vote
        has_heard := true
terminal: forall n: Node. has_heard[n] or n in byzantine(Node)
instance two: Node = 2, fault byzantine(Node) <= 1
"""


def test_deadlocks_stay_open_if_forgeries_are_the_only_obstacle():
    result = prove(f"{VOTES}invariant Sane: forall n: Node. has_voted[n] or not has_voted[n]\n")
    assert (result.proof.verdict, result.verdict, result.exit) == ("holds", "holds", 0)
    assert [x.kind for x in result.not_checked if "forged" in x.reason] == ["deadlock"]


def test_forgeries_excuse_no_missing_lemma():
    stuck = "var a: bool = false\nvar b: bool = false\naction Swap\n    a, b := b, a\n"
    result = prove(f"{VOTES}{stuck}invariant Never: not a\n")
    assert result.verdict == "not_inductive" and result.data()["deadlock_checked"]


def test_forgeries_do_not_undo_a_proof_that_there_is_no_deadlock():
    text = VOTES.replace("or n in byzantine(Node)", "or not has_heard[n]")
    result = prove(f"{text}invariant Sane: forall n: Node. has_voted[n] or not has_voted[n]\n")
    assert result.exit == 0 and result.data()["deadlock_checked"]


def test_no_hang_is_sought_after_a_deadlock_that_forgeries_have_left_open(monkeypatch):
    text = f"{VOTES}liveness Heard: eventually forall n: Node. has_heard[n]\n"
    monkeypatch.setattr(walks, "find_hang", None)
    stuck = SpecReport(spectrace.bind(text), Result(Verdict.DEADLOCK))
    monkeypatch.setattr(first_states, "find_unclaimed_failure", lambda *_: stuck)
    assert prove(text, audit=0.001).exit == 11
