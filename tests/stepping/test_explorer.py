"""`spectrace.explorer`: steps that the user chooses, and `spectrace explore` in a terminal."""

from __future__ import annotations

import json
import random
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace import cli
from spectrace.core.engines.replay import outcomes
from spectrace.core.explorer.reloading import Versions
from spectrace.core.explorer.session import Explorer
from spectrace.core.explorer.terminal import run_terminal

TRACES = Path(__file__).parents[2] / "traces"


@pytest.fixture
def run() -> Explorer:
    return spectrace.explorer("two_phase_commit")


def test_steps(run: Explorer) -> None:
    assert run.state["tm"] == "init" and len(run) == 0
    run.take("RM1: Prepare").take("TM receives Prepared(RM1)")
    assert (
        run.labels == ["RM1: Prepare", "TM receives Prepared(RM1)"]
        and run.state["rm_state"]["RM1"] == "prepared"
    )
    why = {b.action: b.why for b in run.blocked}
    assert why["DecideCommit"].startswith("line 24: `ready == RM` is false")
    choices = list(run.choices)
    assert run.back().labels == ["RM1: Prepare"] and run.go(choices).labels[1:] == [
        "TM receives Prepared(RM1)"
    ]
    assert run.trace[0].state["rm_state"]["RM1"] == "prepared" and "Prepared(RM1)" in str(run)


@pytest.mark.parametrize("spec", ["two_phase_commit", "lease_lock", "alternating_bit"])
def test_enabled_steps_match_the_reference_interpreter(spec: str) -> None:
    """Along a random walk with steps back, the offered steps are the reference interpreter's."""
    run = spectrace.explorer(spec)
    rnd = random.Random(4)
    for _ in range(12):
        expected = [outcome.state for _, outcome in outcomes(run.instance, run._state)]
        assert [m.step.state if m.step else None for m in run.moves] == expected and run.complete
        if not expected:
            break
        run.take(rnd.randrange(len(expected)))
        if rnd.random() < 0.3:
            run.back()


def test_usage_errors(run: Explorer) -> None:
    with pytest.raises(
        spectrace.UsageError, match="`TM: DecideCommit` is not possible here"
    ) as why:
        run.take("TM: DecideCommit")
    assert why.value.hint and "line 24" in why.value.hint
    for wrong in (
        lambda: run.take(99),
        lambda: run.back(1),
        lambda: run.go([0, 99]),
        lambda: run.go([7]),
        lambda: run.take("RM"),
    ):
        with pytest.raises(spectrace.UsageError):
            wrong()
    with pytest.raises(spectrace.SpecErrors, match="unknown name `tmm`"):
        run.reach("tmm == init")


def test_reach_takes_a_shortest_path(run: Explorer) -> None:
    run.take("RM1: Prepare")
    assert run.reach("tm == done_commit") and len(run) == 7 and run.labels[0] == "RM1: Prepare"
    assert not run.reach("rm_state[RM2] == aborted") and len(run) == 7
    assert run.reach("rm_state[RM2] == committed") and run.labels[-1] == "RM2 receives Commit"


def test_properties() -> None:
    hasty = spectrace.explorer("two_phase_commit", "hasty")
    hasty.take("TM: DecideCommit").take("RM1: ChooseToAbort").take("RM2 receives Commit")
    run = spectrace.explorer("two_phase_commit", "hasty", start=hasty.trace)
    wrong = [p for p in run.properties if p.holds is False and p.kind == "invariant"]
    assert [p.name for p in wrong] == [
        "Consistent"
    ] and "rm_state[a] == aborted is true" in "\n".join(wrong[0].why)
    assert all(p.holds for p in run.back().properties if p.kind == "invariant")
    stuck = spectrace.explorer("two_phase_commit", "blocking")
    for step in ("TM stops for good", "RM1: Prepare", "RM2: Prepare", "RM3: Prepare"):
        stuck.take(step)
    assert [p.name for p in stuck.properties if p.holds is False and p.kind != "reachable"] == [
        "deadlock"
    ] and not stuck.moves


def test_from_a_file(run: Explorer, tmp_path: Path) -> None:
    run.reach("tm == done_commit")
    run.save(tmp_path / "run.itf.json")
    again = spectrace.explorer("two_phase_commit", start=tmp_path / "run.itf.json")
    assert again.choices == run.choices
    assert (
        spectrace.explorer("two_phase_commit", start=tmp_path / "run.itf.json", step=2).labels
        == run.labels[:2]
    )
    with pytest.raises(
        spectrace.UsageError, match="step 7 of the trace is not possible: TM: DecideCommit"
    ):
        spectrace.explorer(
            "two_phase_commit", "hasty", start=_with_a_wrong_last_state(run, tmp_path)
        )


def _with_a_wrong_last_state(run: Explorer, folder: Path) -> Path:
    """Writes the behaviour as ITF, with a last state that its last step does not lead to."""
    text = run.itf().replace("done_commit", "done_abort")
    (folder / "other.itf.json").write_text(text)
    return folder / "other.itf.json"


def test_from_a_log() -> None:
    log = TRACES / "two_phase_commit" / "rejected" / "aborts_on_commit.ndjson"
    run = spectrace.explorer("two_phase_commit", start=log, step=5)
    assert (
        run.begin == "after line 5 of aborts_on_commit.ndjson"
        and "TM receives Prepared(rm2)" in run.next
    )
    last = spectrace.explorer("two_phase_commit", start=log)
    assert (
        last.begin.endswith("the last one that the spec accepts")
        and "rm1 receives Commit" in last.next
    )
    with pytest.raises(spectrace.UsageError, match="no step matches line 9"):
        spectrace.explorer("two_phase_commit", start=log, step=9)


def test_from_a_record() -> None:
    """After a record of `spectrace run`, the messages in transit are part of the state."""
    log = TRACES / "two_phase_commit" / "accepted" / "run.ndjson.gz"
    run = spectrace.explorer("two_phase_commit", start=log)
    assert run.begin == "after line 16 of run.ndjson.gz" and run.next[0] == "RM1 receives Abort"


def test_the_command(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    def explore(*words: str) -> tuple[int, dict[str, Any]]:
        code = cli.run(["explore", "two_phase_commit", *words, "--json"])
        return code, json.loads(capsys.readouterr().out)

    code, end = explore("-i", "hasty", "--counterexample")
    assert (
        code == 0
        and len(end["steps"]) == 3
        and not next(p for p in end["properties"] if p["name"] == "Consistent")["holds"]
    )
    at = ".".join(map(str, end["choices"][:2]))
    assert explore("-i", "hasty", "--at", at)[1]["steps"] == end["steps"][:1]
    for wrong in (
        ["--at", "0,1"],
        ["--at", "0.99"],
        ["--from", "nowhere.json"],
        ["--from", "x", "--counterexample"],
    ):
        assert explore(*wrong)[0] == 1


def test_in_a_terminal(run: Explorer, tmp_path: Path) -> None:
    typed = iter(
        [
            "RM1: Prepare",
            "1",
            "back",
            "reach tm == done_commit",
            "trace",
            "foo",
            "reach 3",
            "",
            f"save {tmp_path / 'x.itf.json'}",
        ]
    )
    printed: list[str] = []

    def read(prompt: str) -> str:
        printed.append(prompt)
        if (line := next(typed, None)) is None:
            raise EOFError
        return line

    run_terminal(Versions(run), read, printed.extend)
    text = "\n".join(printed)
    assert (
        "after 2 steps" in text
        and "7  TM: DecideCommit" in text
        and "`foo` is not possible here" in text
    )
    assert "what is expected is a number" in text and (tmp_path / "x.itf.json").exists()


def test_a_property_without_a_value_is_not_called_false(tmp_path) -> None:
    spec = tmp_path / "ratio.spec"
    spec.write_text(
        "protocol ratio\nvar n: 0..1 = 0\naction Up\n    n := 1\ninvariant Whole: 1 // n == 1\n"
    )
    assert "invariant Whole has no value" in str(spectrace.explorer(spec))


def test_a_false_property_comes_before_the_state() -> None:
    trace = spectrace.check("two_phase_commit", "hasty").trace
    lines = spectrace.explorer("two_phase_commit", "hasty", start=trace).lines()
    assert lines[2].endswith("is false")
    assert lines.index("in the state") > 3


def test_a_fault_does_not_end_a_deadlock() -> None:
    run = spectrace.explorer(
        """protocol once
single process Clerk
    var done: bool = false
    action Work
        require not done
        done := true
instance one: fault crash(Clerk) <= 1
"""
    )
    assert not run.properties
    run.take("Clerk: Work")
    assert run.next == ["Clerk crashes and restarts"]
    assert [value.kind for value in run.properties] == ["deadlock"]
