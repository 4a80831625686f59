"""Every path through `prove` proves what was requested, and claims no more than it has shown."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import BindError
from spectrace.core.engines.results import Result, Verdict
from spectrace.proofs import induction, reachability
from spectrace.proofs.any_size import UnboundedAttempt


def write(folder: Path, text: str) -> Path:
    path = folder / "sample.spec"
    path.write_text("protocol sample\n" + text)
    return path


def prove(path: Path, **options: Any) -> Any:
    """The proof alone, without an audit."""
    return spectrace.prove(
        path, deadlock=False, jobs=1, audit=False, **{"unbounded": False} | options
    )


NEEDS_A_LEMMA = """
single process Door
    durable shut: bool = false
    durable locked: bool = false
    durable jammed: bool = false
    var knocked: bool = false
    action Lock
        shut := true
        locked := true
    action Force
        require locked and not shut
        jammed := true
invariant Works: not jammed
"""


@pytest.mark.parametrize("unbounded", [False, True])
def test_found_lemmas_are_proved_with_the_added_faults(unbounded: bool, tmp_path: Path) -> None:
    path = write(tmp_path, NEEDS_A_LEMMA)
    result = prove(path, find_lemmas=True, unbounded=unbounded, faults="crash(Door)")
    assert result.verdict == "holds" and result.data()["found_lemmas"]
    assert "crash Door" in {query["action"] for query in result.data()["queries"]}


@pytest.mark.parametrize(
    ("options", "ignored"),
    [
        ({}, []),
        ({"k": 2, "depth": 20}, ["--depth", "--k"]),
        ({"k": 3, "unbounded": True}, ["--k"]),
        ({"k": 3, "depth": 5, "method": "k-induction"}, ["--depth"]),
        ({"k": 3, "depth": 5, "method": "bmc"}, ["--k"]),
    ],
)
def test_options_that_the_method_ignores_get_a_warning(
    options: dict[str, Any], ignored: list[str], tmp_path: Path
) -> None:
    result = prove(write(tmp_path, "var x: bool = false\ninvariant Off: not x\n"), **options)
    assert result.verdict == "holds"
    warnings = result.data()["warnings"]
    assert [warning.split()[0] for warning in warnings] == ignored
    assert all(f"not checked: configuration {flag}: ignored" in str(result) for flag in ignored)


@pytest.mark.slow
def test_found_lemmas_are_proved_with_the_capacities_that_were_needed(tmp_path: Path) -> None:
    counter = "var count: int = 0\naction Jump\n    count := 300\n"
    result = prove(write(tmp_path, counter + NEEDS_A_LEMMA), find_lemmas=True)
    assert result.verdict == "holds" and result.data()["found_lemmas"]
    assert result.proof.instance.vars["count"].type.hi >= 300


def test_faults_can_be_added_to_a_spec_without_instances(tmp_path: Path) -> None:
    text = """
sort Node
process Node
    var awake: bool = false
    action Wake
        awake := true
step StaysAwake: forall n: Node. awake[n] implies awake'[n]
"""
    path = write(tmp_path, text)
    assert prove(path, unbounded=True).verdict == "holds"
    assert prove(path, unbounded=True, faults="crash(Node)").verdict == "violated"


def test_counterexamples_at_small_sizes_keep_the_switches(tmp_path: Path) -> None:
    text = """
sort Node
param careless: bool = false
var inside: set[Node] = {}
action Enter(n: Node)
    require careless or inside == {}
    inside += {n}
invariant Alone: forall a, b in inside. a == b
instance one: Node = 1
"""
    result = prove(write(tmp_path, text), sizes={"careless": True}, unbounded=True)
    assert result.verdict == "violated"
    assert result.data()["trace_sizes"] == {"Node": 2, "careless": True}


def test_k_induction_is_unknown_if_there_was_no_time_for_its_base(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = "var x: 0..2 = 0\naction Up\n    require x == 0\n    x := 1\ninvariant Never: x != 1\n"
    path = write(tmp_path, text)
    assert prove(path, method="k-induction").verdict == "violated"

    def run_out_of_time(*_: object) -> None:
        raise TimeLimitExceeded

    monkeypatch.setattr(induction, "bmc", run_out_of_time)
    monkeypatch.setattr("spectrace.proofs.lemmas.parameters.find_violation", lambda *_: None)
    assert prove(path, method="k-induction", time_limit=600).verdict == "unknown"


@pytest.mark.parametrize("limit", ["time", "memory"])
def test_k_induction_is_unknown_if_its_base_case_is_unfinished(
    limit: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No path of two states leads to the violation, so only the base case could notice it."""
    text = "var x: 0..2 = 0\naction Up\n    require x == 0\n    x := 1\ninvariant Never: x != 1\n"
    stopped = Result(Verdict.UNKNOWN, stopped_by=limit, seconds={"total": 0.0})
    monkeypatch.setattr(induction, "bmc", lambda *_: stopped)
    monkeypatch.setattr("spectrace.proofs.lemmas.parameters.find_violation", lambda *_: None)
    result = prove(write(tmp_path, text), method="k-induction")
    assert (result.verdict, result.exit) == ("unknown", 20)
    assert [answer.query.kind for answer in result.proof.status("unknown")] == ["initially"]


def test_a_proof_whose_encoding_was_cut_short_asks_its_queries_later(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = "var x: bool = false\naction Set\n    x := true\ninvariant Never: not x\n"
    attempt = UnboundedAttempt(spectrace.bind(write(tmp_path, text)), induction.Settings())
    encode = attempt.encode

    def encode_too_late() -> None:
        encode()
        raise TimeLimitExceeded

    with monkeypatch.context() as patch:
        patch.setattr(attempt, "encode", encode_too_late)
        assert not attempt.ask()
    assert attempt.finish(None).verdict == "violated"


@pytest.mark.usefixtures("may_fork")
def test_an_error_during_precompilation_prints_no_traceback(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    def fail(*_: object) -> None:
        raise BindError("no such size")

    instance = spectrace.bind(write(tmp_path, "var x: bool = false\n"))
    monkeypatch.setattr(reachability, "explore_with", fail)
    end = time.perf_counter() + reachability.KILLABLE_FROM
    reachability.precompile(instance, induction.Settings(end=end))
    assert capfd.readouterr().err == ""


def test_the_time_limit_during_every_encoding_of_a_lemma_search_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def run_out_of_time(*_: object, **__: object) -> None:
        raise TimeLimitExceeded

    monkeypatch.setattr(induction.Induction, "__init__", run_out_of_time)
    result = prove(write(tmp_path, "var x: bool = false\n"), find_lemmas=True)
    assert result.exit == 20 and "no proof found: time limit reached" in str(result)


def test_bounded_model_checking_does_not_claim_liveness(tmp_path: Path) -> None:
    text = """
var done: bool = false
action Finish
    done := true
invariant Typed: done or not done
liveness Ends: eventually done
scenario twice
    expect done
instance one: expect holds
"""
    _, claim, *rest = str(prove(write(tmp_path, text), method="bmc")).splitlines()
    assert claim.startswith("holds: ") and rest[0] == "  checked: Typed"
    assert any("only `check` covers Ends and twice" in line for line in rest)


def test_the_first_condition_of_steps_follows_on_restart_at_any_size(tmp_path: Path) -> None:
    text = """
single process Disk
    durable dirty: bool = false
    on restart
        dirty := true
    steps boot
        if dirty
            action Repair
                pass
        action Mount
            pass
step RepairsFirst: not dirty and dirty' implies boot' == Repair
"""
    assert prove(write(tmp_path, text), unbounded=True, faults="crash(Disk)").verdict == "holds"


@pytest.mark.parametrize(
    ("claim", "verdict"), [("not low[0]", "holds"), ("not high[2]", "violated")]
)
def test_processes_over_different_ranges_share_addresses_at_any_size(
    claim: str, verdict: str, tmp_path: Path
) -> None:
    text = f"""
type Low = 0..1
type High = 1..2
message Ping
process Low
    var low: bool = false
    on Ping
        low := true
process High
    var high: bool = false
    action Call
        send Ping to self
    on Ping
        high := true
lemma Addressed: not sent Ping to 0
invariant Claim: {claim}
"""
    assert prove(write(tmp_path, text), unbounded=True).verdict == verdict


def test_a_base_case_that_needs_more_room_than_the_steps_had_gives_no_proof(tmp_path, monkeypatch):
    text = """var day: 0..6 = 0
var cash: int = 0
action Pass
    cash += 70 if day == 0 else 0
    day := min(day + 1, 6)
invariant Poor: day < 6 or cash < 70
"""
    instance = spectrace.bind(write(tmp_path, text))
    proof = induction.prove(instance, induction.Settings(k=2, deadlock=False, jobs=1))
    assert proof.verdict == "unknown"


@pytest.mark.slow
def test_liveness_without_an_encoding_is_left_to_check():
    text = """protocol waiter
sort Client
process Client
    var is_served: bool = false
    fair action Serve
        is_served := true
invariant Kept: forall c: Client. is_served[c] or not is_served[c]
liveness Served: eventually forall c in Client - stopped(Client). is_served[c]
instance two: Client = 2, fault stop(Client) <= 1
"""
    result = spectrace.prove(text, unbounded=True, jobs=1)
    assert result.proof.unencoded == ("Served",) and "only `check` covers Served" in str(result)
    assert all(x.is_excused for x in result.not_checked if x.subject == "Served")
