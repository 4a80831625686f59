"""A spec has the same verdict with `discard` as with the guard that it stands for."""

import random
from unittest.mock import Mock, patch

import pytest

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.errors import UnsupportedError
from spectrace.core.base.exits import StopCause
from spectrace.core.checking.spec import discards
from spectrace.core.engines.results import Result, Verdict

pytestmark = pytest.mark.verdict

DOOR = """protocol door
message Knock
message Lock
single process Guest
    var came: bool = false
    action Come
        require not came
        came := true
        send Knock
        send Lock
single process Host
    var phase: 0..2 = 0
    var woken: bool = false
    on Lock
        require phase == 0
        phase := 1
    action Unlock
        require phase == 1
        phase := 2
    on Knock
        discard phase == 1
        woken := phase == 2
invariant Sleeps: not woken
terminal: true
"""
HARMLESS = DOOR.replace("woken := phase == 2", "woken := false")
PERMANENT = DOOR.replace("discard phase == 1", "discard phase >= 1")
LEMMA = "lemma Gone: (phase == 2 implies not sent Knock) and (phase > 0 implies came)\n"


def list_entries(result):
    return [(x.title, x.weight) for x in result.not_checked if x.kind == "states"]


def draw_spec(draw):
    """Returns the text of a receiver that moves through phases, with `{}` for each `discard`."""
    lines = ["protocol drawn", "sort Node", "message A(n: 0..1)", "message B"]
    lines += ["single process Source", "    var left: 0..2 = 2", "    action Emit(n: 0..1)"]
    lines += ["        require left > 0", "        left -= 1", "        if left == 1"]
    lines += ["            send A(n)", "            send B"]
    lines += ["process Node", "    var phase: 0..2 = 0", "    var got: set[0..2] = {{}}"]
    lines += ["    on B", "        {} phase > 0)", "        phase := 1"]
    lines += [
        "    action Move",
        "        require phase > 0",
        "        phase := " + draw.choice("012"),
    ]
    test = draw.choice(["phase == 1", "phase > 0", "phase == n + 1", "phase != 2", "phase == 2"])
    lines += ["    on A(n)", f"        {{}} {test})", "        got += {{phase}}"]
    lines += [
        f"invariant Never: forall x: Node. {draw.choice('12')} not in got[x]",
        "terminal: true",
    ]
    fault = draw.choice(["", "", ", fault crash(Node) <= 1"])
    lines += [f"instance one: Node = 1{fault}", *draw.choice([[], ["    bound left >= 1"]])]
    return "\n".join(lines) + "\n"


@pytest.mark.mostly_slow(every=16)
@pytest.mark.parametrize("seed", range(32))
def test_random_specs_have_the_verdict_of_their_guards(seed):
    text = draw_spec(random.Random(seed))
    expected = spectrace.check(text.format(*["require not ("] * 2))
    assert spectrace.check(text.format(*["discard ("] * 2)).exit == expected.exit


def test_a_late_message_makes_an_impossible_scenario_possible():
    steps = "Guest: Come", "Host receives Lock", "Host: Unlock", "Host receives Knock"
    result = spectrace.check(HARMLESS + "\n    ".join(["impossible scenario late", *steps]))
    assert (result.exit, result.property) == (12, "late")


def test_a_simulated_cluster_gets_a_late_message(tmp_path):
    (spec := tmp_path / "door.spec").write_text(
        DOOR.replace("send Knock\n        send Lock", "send Lock\n        send Knock")
    )
    assert spectrace.run(spec, duration=0.1).exit == 12


@pytest.mark.parametrize("how", ["stopped", "unsupported"])
def test_walks_that_have_not_looked_give_no_pass_now_or_later(how, monkeypatch):
    text = f"{DOOR}# {how}\n"
    monkeypatch.setattr(discards, "BRIEF_STATES", 0)
    stopped = Result(Verdict.UNKNOWN, stopped_by=StopCause.TIME)
    run = Mock(side_effect=[stopped if how == "stopped" else UnsupportedError("too large")])
    with patch("spectrace.core.checking.spec.swarm.CountedSwarm.run", run):
        assert spectrace.check(text).exit == (20 if how == "stopped" else 12)
    assert spectrace.check(text).exit == 12


def test_a_late_message_violates_the_invariant():
    result = spectrace.check(DOOR)
    assert (result.exit, result.property, len(result.trace)) == (12, "Sleeps", 4)
    assert "a `Knock` may arrive here" in str(result)


def test_walks_and_proofs_find_it_too():
    assert spectrace.simulate(DOOR, traces=5).exit == 12
    assert (
        spectrace.prove(
            DOOR
            + LEMMA
            + "lemma Early: phase == 1 implies not sent Knock\n"
            + "lemma Sent: sent Lock implies came\n",
            unbounded=False,
        ).exit
        == 12
    )
    assert spectrace.prove(HARMLESS, unbounded=False).exit == 0
    assert spectrace.prove(DOOR, method="bmc", depth=12).exit == 12
    assert spectrace.simulate(PERMANENT, traces=5).exit == 0


@pytest.mark.parametrize("text", [HARMLESS, PERMANENT], ids=["harmless", "permanent"])
def test_a_small_correct_spec_passes_without_an_assumption(text, tmp_path):
    (spec := tmp_path / "door.spec").write_text(text)
    for _ in range(2):  # the second check uses the cache
        result = spectrace.check(spec)
        assert (result.exit, list_entries(result)) == (0, [])


@pytest.mark.parametrize(
    ("text", "code", "entries"),
    [
        (DOOR, 12, []),
        (DOOR + "instance few:\n    bound in_flight <= 2\n", 12, []),
        (PERMANENT, 0, [("states discard", "intended")]),
    ],
    ids=["late", "bounded", "permanent"],
)
def test_walks_look_behind_a_larger_search(text, code, entries, monkeypatch):
    monkeypatch.setattr(discards, "BRIEF_STATES", 0)
    result = spectrace.check(text + "# larger\n")
    assert (result.exit, list_entries(result)) == (code, entries)


def test_walks_go_on_where_the_interpreter_gives_up(monkeypatch):
    monkeypatch.setattr("spectrace.core.checking.spec.idle_states.SEARCH_WORK", 1)
    assert spectrace.check(DOOR + "# costly\n").exit == 12


def test_an_unfinished_second_search_is_a_gap_that_can_be_declared(monkeypatch):
    monkeypatch.setattr(discards, "MAX_STATES", 2)
    result = spectrace.check(HARMLESS + "instance small:\n")
    assert (result.exit, list_entries(result)) == (20, [("states discard Knock", "gap")])
    declared = spectrace.check(f"{HARMLESS}instance small:\n  {result.lines()[-1]}\n")
    assert (declared.exit, list_entries(declared)) == (0, [("states discard Knock", "intended")])


@pytest.mark.parametrize(("stop", "code"), [(TimeLimitExceeded, 20), (KeyboardInterrupt, 130)])
def test_a_stopped_search_gives_no_pass(stop, code, monkeypatch):
    def raise_stop(*_):
        raise stop

    monkeypatch.setattr(discards, "find_revived", raise_stop)
    assert spectrace.check(HARMLESS + "# stopped\n").exit == code
    assert spectrace.prove(HARMLESS + "# stopped\n", unbounded=False).exit == code
