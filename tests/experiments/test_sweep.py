"""Sweeps that run: what is stored, what is run again, and what becomes of runs that fail."""

from __future__ import annotations

import os
import shlex
import signal
import sqlite3
import subprocess
import time
from collections.abc import Generator, Iterable
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from called import command, environment

import spectrace
from spectrace import cli
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.models.loading import released
from spectrace.experiments.sweeps import pool
from spectrace.experiments.sweeps.api import command_line_of
from spectrace.experiments.sweeps.kind import SweepRun
from spectrace.experiments.sweeps.plan import join_texts, name_shipped, read_plan
from spectrace.experiments.sweeps.store import RunStore, is_done
from spectrace.experiments.sweeps.worker import measure_run

PYTHON_RUN = {"spec": "two_phase_commit", "engine": "python"}  # compiles nothing


def measure(command: str = "check", **run: Any) -> dict[str, Any]:
    """The figures of a single run, in this process."""
    plan = read_plan({"run": {"command": command, "spec": "two_phase_commit", **run}})
    (only_run,) = plan.runs.values()
    return measure_run(plan.models[only_run.source], only_run)


def test_figures_of_check() -> None:
    row = measure(engine="python", sizes={"RM": 2})
    assert (row["verdict"], row["states"], row["transitions"], row["depth"]) == (
        "holds",
        56,
        153,
        7,
    )
    assert row["sizes"] == {"RM": 2, "wait_for_all": True} and row["length"] is None
    row = measure(instance="hasty", engine="python")
    assert (row["verdict"], row["property"], row["length"], row["exit"]) == (
        "violated",
        "Consistent",
        3,
        12,
    )


def test_faults_that_no_instance_declares() -> None:
    row = measure(engine="python", faults="stop(TM) <= 1")
    assert row == {**row, "verdict": "deadlock", "length": 4}


def test_what_a_commit_costs() -> None:
    """Without a request to prepare it takes 2N messages and two delays (Gray and Lamport, section
    3.2).
    """
    row = measure(sizes={"RM": 2}, witness="Committed")
    assert [row[f"witness_{name}"] for name in ("steps", "messages", "delays")] == [7, 4, 2]
    assert row["orbits"] == 34 and "states" not in row


def test_figures_of_other_commands() -> None:
    row = measure("run", seed=3, duration="5s")
    assert row["verdict"] == "nothing_found" and row["messages"] == 6 and row["sizes"]["RM"] == 3
    assert (row["messages.Prepared"], row["messages.Commit"]) == (
        3,
        3,
    ) and "latency_median" not in row
    row = measure("simulate", traces=2, depth=5)
    assert (row["walks"], row["steps"]) == (2, 10) and "messages" not in row
    row = measure("prove", method="bmc", depth=1, sizes={"RM": 1})
    assert row["verdict"] == "unknown" and row["prove_seconds"] > 0


def test_messages_of_random_walks() -> None:
    """Messages are counted if `measure` asks for them.  Three nodes that all start, in the worst
    order around the ring, send six Election messages.
    """
    run = {
        "command": "simulate",
        "spec": "chang_roberts",
        "traces": 3,
        "weights": "Wake=10000",
        "sizes": {"clockwise": False},
    }
    plan = read_plan({"run": run, "measure": ["messages.Election", "most_messages"]})
    (chosen,) = plan.runs.values()
    row = measure_run(plan.models[chosen.source], chosen)
    assert (row["messages.Election"], row["messages"], row["most_messages"]) == (6, 9, 9)
    assert " ".join(command_line_of(chosen)).endswith("--traces 3 --weight Wake=10000 --seed 0")


@pytest.mark.slow
def test_simulated_times() -> None:
    """A new leader needs at least an election timeout, and every answer has a positive latency."""
    settings = {
        "spec": "raft",
        "duration": "4s",
        "check": False,
        "clients": 1,
        "faults": "leader=1",
    }
    row = measure("run", **settings, timers="Timeout=500ms..600ms,Heartbeat=40ms")
    assert 0.4 < row["leaderless_median"] <= row["leaderless_99"] <= row["leaderless_most"] < 4
    assert 0 < row["latency_median"] <= row["latency_most"] < 4


@pytest.mark.verdict
def test_errors_become_verdicts() -> None:
    plan = read_plan({"run": {"spec": "die_hard", "sizes": {"small": 5, "big": 3}}})
    (run,) = plan.runs.values()
    model = plan.models[run.source]
    row = measure_run(model, run)
    assert (row["verdict"], row["exit"]) == ("impossible", 10) and "small" in row["message"]
    row = measure_run(model, SweepRun("check", "die_hard", settings={"witness": "Nothing"}))
    assert (row["verdict"], row["exit"]) == ("error", 1)


@pytest.fixture
def in_process(monkeypatch: pytest.MonkeyPatch) -> None:
    """Executes runs in this process instead of in workers."""

    def run(
        self: pool.WorkerPool, tasks: Iterable[pool.Task]
    ) -> Generator[tuple[str, SweepRun, dict[str, Any]]]:
        for key, run in tasks:
            model = self.models[run.source]
            yield key, run, measure_run(getattr(model, "path", model), run)  # TLA+ goes by its path

    monkeypatch.setattr(pool.WorkerPool, "run", run)


def test_only_new_runs_are_executed(in_process: None, tmp_path: Path) -> None:
    store = tmp_path / "runs.sqlite"
    seen: list[tuple[int, int, str]] = []
    small = {"run": {**PYTHON_RUN, "sizes": {"RM": [1, 2]}, "max_states": 1000}}
    first = spectrace.sweep(small, store=store, progress=lambda *args: seen.append(args))
    assert [row["states"] for row in first] == [12, 56] and first.ran == 2 and first.exit == 0
    assert [done for done, _, _ in seen] == [0, 1, 2] and "RM = 2" in seen[-1][2]
    larger = {"run": {**PYTHON_RUN, "sizes": {"RM": "1..3"}, "max_states": 1000}, "title": "more"}
    second = spectrace.sweep(larger, store=store)
    assert [row["states"] for row in second] == [12, 56, 288] and second.ran == 1
    assert second.rows[:2] == first.rows
    # the command of this run alone
    assert cli.run(shlex.split(first.rows[1]["repeated_by"])[1:]) == 0


@pytest.mark.slow
def test_a_higher_limit_repeats_runs_that_hit_the_old_one(in_process: None, tmp_path: Path) -> None:
    store = tmp_path / "runs.sqlite"
    run = {**PYTHON_RUN, "sizes": {"RM": 7}}
    first = spectrace.sweep({"run": run, "time_limit": 0.1}, store=store)
    assert [row["stopped_by"] for row in first] == ["time"]
    assert spectrace.sweep({"run": run, "time_limit": 0.05}, store=store).ran == 0
    assert spectrace.sweep({"run": run, "time_limit": 0.15}, store=store).ran == 1


@pytest.mark.slow
def test_a_run_that_kills_its_process_is_a_row(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """The first run kills its worker, the second hangs beyond its time limit, and the third still
    runs.
    """
    broken = """
from spectrace.experiments.sweeps import worker
import os, signal, time
def measure_run(model, run):
    if run.repetition == 1:
        os.kill(os.getpid(), signal.SIGKILL)
    if run.repetition == 2:
        time.sleep(1000)
    return {"verdict": "holds", "exit": 0, "sizes": {}, "seconds": 0.0, "started": ""}
worker.measure_run = measure_run
"""
    monkeypatch.setattr(pool, "WORKER", pool.WORKER + broken)
    monkeypatch.setattr(pool, "GRACE", 0.1)
    sweep = {"run": {**PYTHON_RUN, "repeat": 3, "time_limit": 3}}
    result = spectrace.sweep(sweep, store=tmp_path / "runs.sqlite", jobs=1)
    assert [row["verdict"] for row in result] == ["crashed", "unknown", "holds"]
    assert "killed" in result.rows[0]["message"] and result.rows[1]["stopped_by"] == "time"
    assert (
        f"crashed: {result.rows[0]['message']}\n  spectrace check two_phase_commit -i three"
        in str(result)
    )
    assert result.lines()[-2] == "3 runs, 1 failed" and result.exit == 70
    with RunStore(tmp_path / "runs.sqlite") as store:
        rows = [store.rows(result.plan.runs)[key] for key in result.plan.runs]
    assert [is_done(run, row, retry=True) for run, row in zip(result.plan.runs.values(), rows)] == [
        False,
        True,
        True,
    ]


def test_a_process_that_does_not_start(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pool, "WORKER", "raise SystemExit(3)")
    with pytest.raises(spectrace.UsageError, match="cannot start: exit code 3"):
        spectrace.sweep({"run": PYTHON_RUN}, jobs=1)


@pytest.mark.slow
def test_a_killed_sweep_resumes(tmp_path: Path) -> None:
    file = tmp_path / "s.toml"
    store = tmp_path / "s.sqlite"
    file.write_text(
        '[[run]]\nspec = "two_phase_commit"\nengine = "python"\nsizes.RM = [1, 2]\nrepeat = 400\n'
    )
    sweep = subprocess.Popen(
        command("sweep", file, "--jobs", 1), env=environment(), stdout=subprocess.PIPE
    )
    while not _stored(store):
        assert sweep.poll() is None
        time.sleep(0.02)
    os.kill(sweep.pid, signal.SIGKILL)
    sweep.communicate()
    before = _stored(store)
    file.write_text(file.read_text().replace("400", "2"))
    assert 0 < before < 800 and spectrace.sweep(file, jobs=1).ran < 4


def _stored(store: Path) -> int:
    try:
        with sqlite3.connect(f"file:{store}?mode=ro", uri=True) as base:
            return int(base.execute("SELECT count(*) FROM runs").fetchone()[0])
    except sqlite3.OperationalError:  # not there yet
        return 0


def test_an_invalid_store_is_refused(tmp_path: Path) -> None:
    (tmp_path / "text").write_text(
        "this is not a database, but a text that is long enough to be one"
    )
    with sqlite3.connect(tmp_path / "other") as base:
        base.execute("CREATE TABLE mine (x)")
    for name in ("text", "other", "text/below"):
        with pytest.raises(spectrace.UsageError, match=r"cannot (use|write)"):
            spectrace.sweep({"run": PYTHON_RUN}, store=tmp_path / name)
    assert (tmp_path / "text").read_text().startswith("this is not")


STEPS = """protocol steps
param top: int
var n: 0..3 = 0
action Up
    require n < top
    n += 1
terminal: true
invariant Low: n < 3
instance fine: top = 1
instance wrong: top = 3
instance known: top = 3
    expect violates Low
instance other: top = 3
    expect deadlock
instance fixed: top = 1
    expect violates Low
"""


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("runs", "verdict", "code"),
    [
        (["fine", "known", "fixed"], "done", 0),
        (["fine", "wrong"], "violated", 12),
        (["other"], "violated", 12),
        (["cut"], "unknown", 20),
        (["cut", "wrong"], "violated", 12),
    ],
    ids=str,
)
def test_a_sweep_has_the_exit_code_of_its_unexpected_run(
    runs: list[str], verdict: str, code: int, in_process: None, tmp_path: Path
) -> None:
    (tmp_path / "steps.spec").write_text(STEPS)
    settings = (
        "instance = 'known'\nmax_states = 1" if x == "cut" else f"instance = '{x}'" for x in runs
    )
    text = "".join(f"[[run]]\nspec = 'steps.spec'\nengine = 'python'\n{x}\n" for x in settings)
    (file := tmp_path / "s.toml").write_text(text)
    for ran in len(runs), 0:
        result = spectrace.sweep(file)
        assert (result.ran, result.verdict, result.exit) == (ran, verdict, code)
        assert (f"exit code {code}: {verdict}" in str(result)) == bool(code)


GAP = NotChecked(
    Unchecked.PROPERTY, "Low", "never evaluated", "evaluate it", Weight.GAP, Cause.LIMIT
)
REMARK = NotChecked(
    Unchecked.ACTION, "Up", "never happened", "enable it", Weight.REMARK, Cause.UNUSED
)


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("row", "entry", "verdict", "code", "text"),
    [
        (("unknown", 20), GAP, "unknown", 20, "never evaluated"),
        (("unknown", 20), REMARK, "unknown", 20, "exit code 20: unknown"),
        (("violated", 12), GAP, "violated", 12, "exit code 12: violated"),
        (("holds", 70), REMARK, "holds", 70, "without its audit"),
        (("impossible", 10), REMARK, "impossible", 10, "exit code 10: impossible"),
    ],
    ids=["gap", "limit", "failure", "bug", "assumption"],
)
def test_a_sweep_says_why_it_is_no_pass(row, entry, verdict, code, text, monkeypatch) -> None:
    measured = {"verdict": row[0], "exit": row[1], "not_checked": [entry.data()], "sizes": {}}
    monkeypatch.setattr(
        pool.WorkerPool, "run", lambda _, tasks: ((*task, measured) for task in tasks)
    )
    result = spectrace.sweep({"run": {**PYTHON_RUN, "instance": "hasty"}})
    assert (result.verdict, result.exit) == (verdict, code) and text in str(result)
    assert bool(result.gaps) == (text == "never evaluated")
    assert ("without its audit" in str(result)) == (code == 70)


def test_a_run_is_repeated_if_its_data_have_changed(in_process: None, tmp_path: Path) -> None:
    (tmp_path / "Data.tla").write_text(
        "---- MODULE Data ----\nEXTENDS Json\nVARIABLE x\nNext == x' = x\n"
        f'Init == x = JsonDeserialize("{(data := tmp_path / "x.json").as_posix()}")\nOne == x = 1\n===='
    )
    (tmp_path / "Data.cfg").write_text("INIT Init NEXT Next INVARIANT One")
    (file := tmp_path / "s.toml").write_text("[[run]]\nspec = 'Data.tla'\nengine = 'python'\n")
    for value, ran, code in (1, 1, 0), (1, 0, 0), (2, 1, 12):
        data.write_text(str(value))
        result = spectrace.sweep(file)
        assert (result.ran, result.exit) == (ran, code), str(result)


@pytest.mark.parametrize(
    ("is_biased", "retry", "is_reused"),
    [(True, True, False), (True, False, True), (False, True, True)],
)
def test_only_a_retry_repeats_a_biased_run(is_biased: bool, retry: bool, is_reused: bool) -> None:
    row = {"verdict": "holds", "exit": 0, "stopped_by": None, "is_biased": is_biased}
    assert is_done(SweepRun("check", "mutex"), row, retry) == is_reused


@pytest.mark.parametrize(
    ("change", "ran"),
    [
        ("specs SET text = ''", 0),
        ("specs SET shipped = 'mutex'", 1),
        ("runs SET versions = 'spectrace 0.10.0', figures = json_set(figures, '$.delays', 1)", 0),
    ],
    ids=["same name", "other name", "biased"],
)
def test_the_run_of_an_earlier_text_of_a_shipped_spec_is_found(
    change: str, ran: int, in_process: None, tmp_path: Path, monkeypatch
) -> None:
    runs, store = {"run": {**PYTHON_RUN, "sizes": {"RM": 1}}}, tmp_path / "runs.sqlite"
    with monkeypatch.context() as earlier:
        earlier.setattr("spectrace.experiments.sweeps.plan.join_texts", lambda *_: "earlier")
        assert not spectrace.sweep(runs, store=store).biased
    with closing(sqlite3.connect(store)) as base, base:
        base.execute(f"UPDATE {change}")
    result = spectrace.sweep(runs, store=store)
    assert (result.ran, result.released, bool(result.biased)) == (ran, 1 - ran, "delays" in change)


def test_a_copy_of_a_shipped_spec_has_no_earlier_texts(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(released, "released_texts", lambda _: {"two_phase_commit": "earlier"})
    shipped = spectrace.load("two_phase_commit")
    (copy := tmp_path / "two_phase_commit.spec").write_text(shipped.source.text, encoding="utf-8")
    own = spectrace.load(copy)
    assert (name_shipped(shipped), name_shipped(own)) == ("two_phase_commit", None)
    texts = [join_texts(model, "0.2.0").split("\0")[0] for model in (shipped, own)]
    assert texts == ["earlier", shipped.source.text]
