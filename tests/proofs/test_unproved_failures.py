"""After a proof, a search looks for deadlocks, hangs and steps that a refinement forbids."""

from pathlib import Path
from random import Random
from unittest.mock import Mock

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.core.checking.auditing import budget
from spectrace.core.checking.tla import first_states as tla_states
from spectrace.core.interface.runtime import TimeLimitExceeded
from spectrace.proofs import account, first_states, walks
from spectrace.proofs.audit import Claim
from spectrace.proofs.proof import Settings
from spectrace.proofs.tla import first_states as tla_proofs

pytestmark = pytest.mark.verdict


@pytest.fixture(autouse=True)
def brief_searches(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(budget, "NATIVE_UNITS", 2_000_000)
    monkeypatch.setattr(walks, "HANG_WORK", 20_000)
    monkeypatch.setattr(tla_states, "REFERENCE_UNITS", 3_000)


def prove(spec, **options):
    return spectrace.prove(spec, **{"unbounded": False, "jobs": 1, "audit": 0.002} | options)


def fail_with(error):
    def call(*_, **__):
        raise error

    return call


TICKETS = """protocol tickets
var next: int = 0
action Take
    require next != %d
    next += 1
invariant Counted: next >= 0
"""


@pytest.mark.parametrize("unbounded", [False, True])
@pytest.mark.parametrize(("last", "exit_code"), [(-1, 0), (3000, 11)])
def test_both_proofs_search_a_counter_for_deadlocks(unbounded, last, exit_code):
    declared = 'instance default: not_checked "deadlock"\n' * bool(exit_code)
    result = prove(TICKETS % last + declared, unbounded=unbounded, max_states=5000)
    assert result.exit == exit_code and "not_checked" not in str(result)


def test_walks_find_a_deadlock_beyond_the_first_states():
    assert prove(TICKETS % 150, unbounded=True, max_states=1, audit=1e-4).exit == 11


@pytest.mark.parametrize("error", [TimeLimitExceeded, spectrace.UnsupportedError("too wide")])
def test_a_limit_leaves_deadlocks_open_and_offers_no_declaration(monkeypatch, error):
    monkeypatch.setattr(first_states, "explore", fail_with(error))
    monkeypatch.setattr(walks, "walk", lambda *_: None)
    result = prove(TICKETS % -1, unbounded=True)
    assert result.exit == 20 * (error is TimeLimitExceeded) and "not_checked" not in str(result)


def write_dial(top, jump, mapping="n"):
    Path("dial.spec").write_text(
        f"protocol dial\nvar at: 0..{top} = 0\nterminal: true\n"
        f"action Turn\n    require at < {top}\n    at += 1\n"
    )
    Path("knob.spec").write_text(
        f"protocol knob\nvar n: 0..{top} = 0\nterminal: true\ninvariant Small: n <= {top}\n"
        f"action Turn\n    require n < {top - 1}\n    n += 2 if n == {jump} else 1\n"
        f"refines dial\n    at = {mapping}\n"
    )
    return "knob.spec"


@pytest.mark.parametrize("seed", range(4))
def test_a_proof_judges_a_refinement_like_check(seed):
    rng = Random(seed)
    top = (5, 400)[seed % 2]
    spec = write_dial(top, rng.randrange(top // 2, top - 1) if seed < 2 else top)
    options = rng.choice([{}, {"unbounded": True}, {"method": "k-induction"}])
    result, expected = prove(spec, **options), spectrace.check(spec, engine="python")
    assert result.exit == expected.exit == 12 * (seed < 2)
    assert len(result.trace or ()) == len(expected.trace or ())


def test_walks_find_a_wrong_step_beyond_the_first_states():
    result = prove(write_dial(200, 150), unbounded=True, max_states=1, audit=1e-4)
    assert result.exit == 12 and "dial has no step like step 151" in str(result)


@pytest.mark.parametrize(
    ("states", "costs", "depth"),
    [
        (list(range(40)), [9] * 40, None),
        (list(range(40)), list(range(40)), 160),
        (["x" * n for n in range(40)], [9] * 40, 160),
    ],
    ids=["counter", "range", "collection"],
)
def test_states_that_grow_are_searched_less_deeply(states, costs, depth):
    assert budget.limit_first_states(spectrace.Limits(), states, costs, 40).max_depth == depth


def test_a_mapping_without_a_value_is_an_error():
    assert prove(write_dial(5, 5, "n // (2 - n) * (2 - n)")).exit == 75


def search(spec, units, **limits):
    claim = Claim(spectrace.bind(spec), 1, **limits)
    return first_states.find_unclaimed_failure(claim, units, Settings())


def test_the_search_meets_an_error_that_the_solver_has_not_been_asked_about():
    assert search(write_dial(5, 5, "n + 0 // (2 - n)"), 10_000).exit == 75


def test_the_search_refutes_a_wrong_proof():
    with pytest.raises(AuditError):
        search(TICKETS % -1 + "invariant Low: next < 2", 10_000)


def test_no_walks_follow_a_complete_search_or_a_bounded_one(monkeypatch):
    monkeypatch.setattr(walks, "walk", None)
    assert search(TICKETS % 90 + "terminal: next == 90", 200) is None
    assert search(TICKETS % 90, 200, max_depth=80) is None


def test_the_declaration_of_a_skipped_audit_names_its_part():
    entries = account.list_audit_gaps(Mock(states=0, encoding=Mock(is_empty=True)))
    assert [x.declare_as for x in entries] == [("audit of the states",), ("audit of the encoding",)]


CLOCK = r"""VARIABLE x
Init == x = 0
Next == x # Last /\ x' = x + 1
Spec == Init /\ [][Next]_x /\ WF_x(x # Rest /\ Next)
Safe == x >= 0
Goes == []<><<x' > x>>_x
Refines == x = 0 /\ [][x' > x /\ x # Skip]_x
Undefined == x = 0 /\ [][1 \div x > 0]_x
Seen == x = 0
"""


def write_clock(config, last=-1, rest=-1, skip=-1):
    values = f"Last == {last}\nRest == {rest}\nSkip == {skip}\n"
    Path("Test.tla").write_text(module_text(values + CLOCK))
    Path("Test.cfg").write_text(f"SPECIFICATION Spec INVARIANT Safe {config}\n")
    return "Test.tla"


@pytest.mark.parametrize(
    ("config", "values", "exit_code"),
    [
        ("PROPERTY Goes Refines", {}, 0),
        ("", {"last": 3}, 11),
        ("", {"last": 700}, 11),
        ("PROPERTY Refines", {"skip": 700}, 13),
        ("PROPERTY Goes CHECK_DEADLOCK FALSE", {"rest": 700}, 13),
        ("PROPERTY Goes CHECK_DEADLOCK FALSE VIEW Seen", {"last": 3}, 13),
        ("PROPERTY Goes CHECK_DEADLOCK FALSE\n\\* not_checked: Goes behind Seen", {"last": 3}, 13),
        ("PROPERTY Goes CHECK_DEADLOCK FALSE\n\\* not_checked: Goes", {"last": 3}, 0),
        ("PROPERTY Undefined", {}, 20),
    ],
    ids=[
        "holds",
        "deadlock",
        "deep",
        "refinement",
        "hang",
        "view",
        "limit",
        "declared",
        "undefined",
    ],
)
def test_a_module_is_searched_for_what_is_not_proved(config, values, exit_code):
    result = prove(write_clock(config, **values), unbounded=True, max_states=1000)
    assert result.exit == exit_code
    assert str(result).splitlines()[1].startswith(result.verdict)


@pytest.mark.parametrize(
    ("error", "exit_code"), [(TimeLimitExceeded, 20), (KeyboardInterrupt, 130)]
)
def test_a_stopped_search_of_a_module_is_no_pass(monkeypatch, error, exit_code):
    monkeypatch.setattr(tla_proofs, "find_early_failure", fail_with(error))
    assert prove(write_clock("PROPERTY Goes"), unbounded=True).exit == exit_code


def test_a_module_with_too_costly_a_state_is_not_searched(monkeypatch):
    monkeypatch.setattr(tla_states, "REFERENCE_UNITS", 1)
    assert prove(write_clock("PROPERTY Refines"), unbounded=True).exit == 20
