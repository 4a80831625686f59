"""`prove`: exit codes, its text, and the shape of its JSON."""

from __future__ import annotations

import re
import signal

import pytest
import z3

from spectrace.core.base.deadline import MemoryLimitExceeded, TimeLimitExceeded, interruptible
from spectrace.core.engines.results import Limits
from spectrace.proofs.smt.induction import Induction
from spectrace.proofs.smt.unbounded.induction import Unbounded


def choose_proof(args):
    """These tests are about the proof of one instance, unless they ask for any size."""
    return [] if "--unbounded" in args else ["--instance-only"]


@pytest.fixture
def prove(cli):
    """`prove` without child processes: forking the large test process costs more than a small
    proof.  `test_induction`
    covers every verdict with child processes.
    """
    return lambda *args: cli("prove", *args, "--jobs", 1, *choose_proof(args))


BMC = {
    "holds": (["two_phase_commit", "--depth", "11"], 0),
    "unknown": (["two_phase_commit", "--depth", "4"], 20),
    "violated": (["lock.spec", "-i", "careless"], 12),
    "violated by a step": (["steps.spec"], 12),
    "not reachable so far": (["unreachable.spec"], 20),
    "deadlock": (["stuck.spec"], 11),
    "no deadlock wanted": (["stuck.spec", "--no-deadlock"], 0),
    "spec fault": (["counter.spec"], 75),
    "too large": (["too_wide.spec"], 20),
    "a time limit": (["two_phase_commit", "-i", "seven", "--timeout", "1ms"], 20),
    "usage": (["lock.spec", "--method", "magic"], 1),
    "the text is wrong": (["broken.spec"], 2),
    "an assumption fails": (["counter.spec", "-D", "top=0"], 10),
}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("case", BMC)
def test_bmc(cli, case):
    args, code = BMC[case]
    if "--method" not in args:
        args = [*args, "--method", "bmc"]
    assert cli("prove", *args).code == code
    result = cli("prove", *args, "--json", *choose_proof(args))
    assert (result.code, result.err) == (code, "")
    if "error" not in result.json:
        assert result.json["method"] == "bmc"
        assert result.json["verdict"] in ("holds", "violated", "deadlock", "spec_fault", "unknown")


@pytest.mark.slow
def test_bmc_reports_the_depth_that_it_checked(cli):
    assert (
        "no counterexample of up to 4 steps; longer"
        in cli("prove", "two_phase_commit", "--method", "bmc", "--depth", 4).out
    )
    assert (
        "they have at most 10 steps"
        in cli("prove", "two_phase_commit", "--method", "bmc", "--depth", 11).out
    )


@pytest.mark.slow
def test_bmc_shows_the_trace_that_check_shows(cli):
    shown = cli("prove", "lock.spec", "-i", "careless", "--method", "bmc", "--json").json
    explored = cli("check", "lock.spec", "-i", "careless", "--json").json
    assert len(shown["trace"]) == len(explored["trace"])
    assert (
        shown["trace"][0].keys() == explored["trace"][0].keys()
        and shown["trace"][1].keys() == explored["trace"][1].keys()
    )
    assert shown["reason"]["property"] == explored["reason"]["property"]


INDUCTION = {
    "holds": (["two_phase_commit"], 0),
    "holds with more states": (["two_phase_commit", "--method", "k-induction", "--k", "2"], 0),
    "not inductive": (["lock.spec"], 15),
    "violated": (["two_phase_commit", "-i", "hasty"], 12),
    "violated within k": (
        ["two_phase_commit", "-i", "hasty", "--method", "k-induction", "--k", "5"],
        12,
    ),
    "violated at the start": (["why.spec", "-D", "Node=1"], 12),
    "deadlock": (["stuck.spec"], 11),
    "spec fault": (["counter.spec"], 75),
    "too large": (["too_wide.spec"], 20),
    "no time": (["two_phase_commit", "-i", "seven", "--timeout", "0.001ms"], 20),
}


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("case", INDUCTION)
def test_induction(cli, prove, case):
    args, code = INDUCTION[case]
    assert prove(*args).code == code
    result = cli("prove", *args, "--json", *choose_proof(args))
    assert (result.code, result.err) == (code, "")
    if "error" not in result.json:
        assert {
            "verdict",
            "queries",
            "cti",
            "trace",
            "lemmas",
            "implied",
            "seconds",
        } <= result.json.keys()


@pytest.mark.verdict
@pytest.mark.slow
def test_the_text_has_the_verdict_then_its_scope_and_details_only_on_request(prove):
    title, verdict, proved, cost, *omitted = prove("two_phase_commit").out.splitlines()
    assert title == "two_phase_commit · three (RM = 3)"
    assert verdict == "holds: in all reachable states of this instance, by induction with 5 lemmas"
    assert proved == "  proved: Consistent, Stable; no evaluation errors; no deadlock"
    assert re.fullmatch(r"  55 queries,( [\d.]+ (h|min|s))+", cost)
    assert omitted[0].startswith("  only `check` covers Committed")
    verbose = prove("two_phase_commit", "-v").out
    assert "encoded in" in verbose and "audited: the reference interpreter agrees" in verbose
    assert re.search(r"lemma DecisionIsSent .* s  proved: 8 queries", verbose)


@pytest.mark.verdict
@pytest.mark.slow
def test_a_failed_proof_lists_what_is_refuted_and_ends_with_a_location(prove, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    lines = prove("lock.spec").out.splitlines()
    assert lines[1].startswith("not inductive: ") and max(map(len, lines)) <= 80
    first, second = [line for line in lines if re.match(r"  \S", line)][:2]
    assert " breaks " in first and "need not be a bug" in second
    assert any("  induction fails: " in line for line in lines)
    assert "proved" not in "".join(lines)
    assert re.fullmatch(r"lock\.spec:\d+: not inductive: \w+", lines[-1])


@pytest.mark.slow
def test_a_counterexample_to_induction(cli, prove):
    result = cli("prove", "lock.spec", "--instance-only", "--json").json
    assert (result["verdict"], result["trace"]) == ("not_inductive", None)
    assert result["cti"]["reachable"] is False and result["cti"]["minimal"]
    assert len(result["cti"]["trace"]) == 2
    text = prove("lock.spec").out
    assert "the smallest state in which all lemmas and invariants hold" in text
    assert "in the network: " in text and "a lemma that excludes it is missing" in text


ELSEWHERE = """protocol elsewhere
sort Node
var seen: set[Node] = {}
var odd: bool = false
var done: bool = false
action See(a: Node)
    seen += {a}
action Odd
    require odd
    odd := false
    done := true
action Two(a: Node, b: Node)
    require a in seen and b in seen and a != b
    done := true
invariant Never: not done
instance two: Node = 2
"""


@pytest.mark.slow
def test_a_trace_and_a_counterexample_to_induction_of_different_sizes(cli, tmp_path):
    """The counterexample to induction is at the smallest size and unreachable; the instance has a
    real counterexample.
    """
    path = tmp_path / "elsewhere.spec"
    path.write_text(ELSEWHERE)
    result = cli("prove", path, "--unbounded", "--json").json
    assert (result["verdict"], result["trace_sizes"], result["trace"][-1]["action"]) == (
        "violated",
        {"Node": 2},
        "Two",
    )
    assert (result["cti"]["sizes"], result["cti"]["reachable"]) == ({"Node": 1}, False)
    assert result["cti"]["trace"][0]["state"]["odd"] is True
    output = cli("prove", path, "--unbounded").out
    assert "violated: Never (shortest counterexample: 3 steps), at Node = 2" in output


def test_a_proof_does_not_claim_that_a_reachable_property_is_reached(prove, tmp_path):
    """`prove` shows that a `reachable` property is defined everywhere, not that it is reached."""
    path = tmp_path / "valued.spec"
    path.write_text(
        "protocol valued\nvar n: 0..3? = 1\nreachable R: the(n) == 2\nterminal: true\n"
        "instance one:\n"
    )
    for flags in ((), ("--unbounded",)):
        output = prove(path, *flags, "-v").out
        assert (
            re.search(r"absence of evaluation errors in R .* proved", output)
            and "reachable R" not in output
        )


BEYOND = """protocol beyond
var x: 0..2 = 0
var been: bool = false
var bad: bool = false
action Out
    x := 2
action Back
    require x == 2
    x := 0
    been := true
action Bad
    require been
    bad := true
invariant Never: not bad
terminal: true
instance one:
    bound x < 2
"""


@pytest.mark.slow
def test_what_lies_beyond_a_bound_is_not_called_unreachable(prove, tmp_path):
    """The counterexample to induction starts in a state that is reachable only by leaving the
    bound.  A proof for any size ignores the bound.
    """
    path = tmp_path / "beyond.spec"
    path.write_text(BEYOND)
    assert "unreachable within the bound: only the initial state is reachable" in prove(path).out
    result = prove(path, "--unbounded")
    assert result.code == 15 and "not among the 1 state explored within the bound" in result.out


CLIMB = """protocol climb
var x: 0..6 = 0
action Up
    require x < 6
    x += 1
invariant Low: x < 5
reachable High: x == 4
terminal: true
instance one:
    bound x BOUND
"""

METHODS = {
    "induction": [],
    "k-induction": ["--method", "k-induction", "--k", "2"],
    "bmc": ["--method", "bmc", "--depth", "9"],
}


@pytest.mark.parametrize("method", METHODS)
def test_a_bound_limits_what_is_claimed(prove, tmp_path, method):
    """The invariant fails only beyond the bound.

    If the bound excludes every initial state, the verdict is unknown.
    """
    path = tmp_path / "climb.spec"
    path.write_text(
        CLIMB.replace("BOUND", "< 3").replace("reachable High: x == 4", "reachable High: x == 2")
    )
    result = prove(path, *METHODS[method])
    assert (
        result.code == 0
        and "within the bound x < 3" in result.out
        and "all behaviours" not in result.out
    )
    assert prove(path, *METHODS[method], "--json").json["bound"] == "x < 3"
    path.write_text(CLIMB.replace("BOUND", "> 0"))
    result = prove(path, *METHODS[method])
    assert result.code == 20 and "no initial state is within the bound" in result.out


def test_a_witness_may_lie_beyond_the_bound(prove, tmp_path):
    path = tmp_path / "climb.spec"
    path.write_text(CLIMB.replace("BOUND", "< 3"))
    result = prove(path, *METHODS["bmc"])
    assert result.code == 20 and "High was not reached within the bound" in result.out


TWICE = """protocol twice
sort Node
network NETWORK
message Token
process Node
    var began: bool = false
    var has: bool = false
    action Start
        require not began
        began := true
        send Token to self
    on Token
        has := true
lemma Began: forall a: Node. has[a] or sent Token to a implies began[a]
invariant Once: forall a: Node. has[a] implies not sent Token to a
terminal: true
instance one: Node = 1
"""


@pytest.mark.parametrize("network", ["bag capacity 2", "fifo capacity 2"])
@pytest.mark.slow
def test_copies_of_a_message_are_explained(prove, tmp_path, network):
    path = tmp_path / "twice.spec"
    path.write_text(TWICE.replace("NETWORK", network))
    assert "a message is in the network more than once" in prove(path, "--no-deadlock").out
    assert "a message is in the network more than once" not in prove("lock.spec").out


@pytest.mark.slow
def test_a_search_that_stops_early_does_not_say_unreachable(prove):
    result = prove("lock.spec", "--max-states", "3", "--json").json
    assert (result["verdict"], result["cti"]["reachable"]) == ("not_inductive", None)


@pytest.mark.slow
def test_a_limit_before_the_first_state_leaves_reachability_unknown(prove, monkeypatch):
    monkeypatch.setattr("spectrace.proofs.reachability._limits", lambda _: Limits(time_limit=1e-9))
    result = prove("lock.spec")
    assert (
        result.code == 15 and "whether the state above is reachable was not checked" in result.out
    )


def test_an_action_that_the_lemmas_rule_out_gets_a_warning(prove, tmp_path):
    spec = tmp_path / "empty.spec"
    spec.write_text(
        "protocol empty\nvar n: 0..2 = 0\naction Up\n    require n == 1\n    n := 2\n"
        "lemma Zero: n == 0\ninvariant Low: n < 2\nterminal: true\ninstance one: slow\n"
    )
    result = prove(spec, "--json")
    assert result.code == 0
    assert result.json["warnings"] == [
        "action Up cannot happen where the lemmas and invariants hold"
    ]


FOUND = {
    "found": (["tokens.spec", "--find-lemmas"], 0),
    "none needed": (["two_phase_commit", "--find-lemmas"], 0),
    "violated": (["tokens.spec", "-i", "again", "--find-lemmas"], 12),
    "no time": (["tokens.spec", "--find-lemmas", "--time-limit", "1ms"], 20),
    "not of bmc": (["tokens.spec", "--method", "bmc", "--find-lemmas"], 1),
}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("case", FOUND)
def test_exit_codes_and_json_of_find_lemmas(prove, case):
    args, code = FOUND[case]
    result = prove(*args, "--json")
    assert (result.code, result.err) == (code, "")
    if "error" not in result.json:
        assert bool(result.json["found_lemmas"]) == (case == "found")
        assert bool(result.json["not_found"]) == (code != 0)


@pytest.mark.slow
def test_found_lemmas_are_shown_as_lines_of_a_spec(prove):
    out = prove("tokens.spec", "--find-lemmas").out
    assert "\nlemma Found1: " in out and "found in" in out


@pytest.mark.slow
def test_the_first_proof_is_shown_if_no_lemmas_are_found(prove, monkeypatch):
    def late(_):
        raise TimeLimitExceeded

    monkeypatch.setattr("spectrace.proofs.lemmas.find.Finder._search", late)
    result = prove("tokens.spec", "--find-lemmas")
    assert result.code == 15 and "not inductive: " in result.out
    assert "no proof found: time limit reached" in result.out
    assert "no instance was sampled" in result.out


@pytest.mark.parametrize(
    ("over", "limit"),
    [(TimeLimitExceeded, ["--time-limit", "5m"]), (MemoryLimitExceeded, ["--max-memory", "4G"])],
)
def test_what_was_proved_before_a_limit_is_shown(cli, monkeypatch, over, limit):
    result = cli("prove", "two_phase_commit", "--time-limit", "1ms")
    assert (
        result.code == 20
        and "time limit reached before the proof obligations were encoded" in result.err
    )
    ask = Induction.ask
    asked = []

    def late(self, q, timeout=None):
        asked.append(q)
        if len(asked) > 5:
            raise over
        return ask(self, q, timeout)

    monkeypatch.setattr(Induction, "ask", late)
    result = cli("prove", "two_phase_commit", "--instance-only", "--jobs", "1", *limit, "--json")
    statuses = [q["status"] for q in result.json["queries"]]
    assert result.code == 20 and statuses.count("proved") == 5 and set(statuses[5:]) == {"unknown"}


@pytest.mark.slow
@pytest.mark.parametrize(("flags", "seconds"), [(["--timeout", "3s"], 3), ([], 10)])
def test_an_attempt_at_any_size_has_the_whole_timeout(prove, monkeypatch, flags, seconds):
    """As in the release, whose proofs would be lost otherwise.

    The solver answers only if it is given all of the time-out.
    """
    check = Unbounded._check
    given = set()

    def slow(self, formulas, timeout, seed):
        given.add(timeout)
        return check(self, formulas, timeout, seed) if timeout >= seconds else z3.unknown

    monkeypatch.setattr(Unbounded, "_check", slow)
    monkeypatch.setattr(Unbounded, "_match", lambda *_: False)  # it has no time-out
    result = prove("append_register", "--unbounded", *flags, "--json")
    assert (result.code, result.json["timeout"], max(given)) == (0, seconds, seconds)


@pytest.mark.parametrize(("reason", "limit"), [("interrupted", "memory"), ("timeout", "time")])
def test_bmc_names_the_limit_that_has_stopped_the_solver(cli, monkeypatch, reason, limit):
    monkeypatch.setattr(z3.Solver, "check", lambda *_: z3.unknown)
    monkeypatch.setattr(z3.Solver, "reason_unknown", lambda _: reason)
    result = cli("prove", "lock.spec", "--method", "bmc", "--json")
    assert (result.code, result.json["stopped_by"]) == (20, limit)


def test_an_interrupt_is_reported(cli, monkeypatch):
    def interrupted(*_, **__):
        raise KeyboardInterrupt

    monkeypatch.setattr("spectrace.proofs.commands.prove.prove", interrupted)
    result = cli("prove", "two_phase_commit", "--instance-only")
    assert (result.code, result.out, result.err) == (130, "", "error: interrupted\n")


def test_an_interrupt_in_a_destructor_is_not_forgotten():
    class Dying:
        def __del__(self):
            signal.raise_signal(signal.SIGINT)

    # in the background of a shell it would be ignored
    before = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt), interruptible():
            Dying()
            pytest.fail("forgotten")
    finally:
        signal.signal(signal.SIGINT, before)
