"""From a file to its runs: ranges, combinations, and errors."""

from __future__ import annotations

import inspect
import re
import tomllib
from pathlib import Path
from typing import Any

import pytest
import typer

import spectrace
from spectrace.cli import app
from spectrace.experiments.sweeps.plan import SweepPlan, read_plan
from spectrace.experiments.sweeps.registry import MEASURED, kind_of

MANY_ERRORS = """\
tim_limit = "3s"
measure = ["states", "orbit"]
[[run]]
spec = "two_phase_comit"
[[run]]
spec = "two_phase_commit"
instance = ["three", "fiv"]
sizes = { RM = ["1..2", 0], RN = 3 }
threads = "x"
max_states = 3.5
symmetry = "no"
repeat = 0
witness = "Comitted"
faults = ["", "stop(Tm)"]
[run.more]
a = 3
[[run]]
command = "run"
spec = "raft"
faults = ["loss=0.1", "los"]
seed = "5..2"
[[run]]
command = "chek"
[[plot]]
x = "RM"
y = "state"
where = { verdct = "holds" }
log = "z"
name = "../a"
"""
EXPECTED_REPORT = """\
20 errors
  s.toml:1: tim_limit: unknown key (did you mean `time_limit`?)
  s.toml:2: measure: there is no column `orbit` (did you mean `orbits`?)
  s.toml:4: run 1, spec: no file and no shipped protocol is called `two_phase_comit` (did you mean `two_phase_commit`?)
  s.toml:7: run 2, instance: two_phase_commit has no instance `fiv` (did you mean `five`?)
  s.toml:8: run 2, sizes.RM: RM=0: RM is a sort, and its size is a number from 1 (for example RM = 3)
  s.toml:8: run 2, sizes.RN: RN=3: `RN` is not a sort or parameter of two_phase_commit (two_phase_commit has RM, wait_for_all)
  s.toml:9: run 2, threads: "x" is not a whole number from 1 to 64
  s.toml:10: run 2, max_states: 3.5 is not a whole number of at least 1
  s.toml:11: run 2, symmetry: "no" is neither true nor false
  s.toml:12: run 2, repeat: 0 is not a whole number from 1 to 10000
  s.toml:13: run 2, witness: two_phase_commit has no `reachable Comitted` (did you mean `Committed`?)
  s.toml:14: run 2, faults: stop(Tm): it names no process (did you mean `TM`?)
  s.toml:15: run 2, more: unknown key (valid keys: command, spec, instance, sizes, vary, time_limit, max_memory, repeat, \
symmetry, reduce, deadlock, threads, engine, max_states, max_depth, witness, witnesses, crosscheck, faults, all, every, \
watch, audit, profile, swarm, seed, early_liveness, depth_first, library, pluscal)
  s.toml:20: run 3, faults: los: there is no such fault (did you mean `loss`?)
  s.toml:21: run 3, seed: the range 5..2 is empty (write 2..5)
  s.toml:23: run 4, command: "chek" is not one of check, prove, simulate, run, compare (did you mean `check`?)
  s.toml:26: plot 1, y: there is no column `state` (did you mean `states`?)
  s.toml:27: plot 1, where: there is no column `verdct` (did you mean `verdict`?)
  s.toml:28: plot 1, log: "z" is not one of x, y, xy
  s.toml:29: plot 1, name: "../a" cannot be part of a file name (use letters, digits, - and _)"""


def test_all_errors_are_found_at_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("s.toml").write_text(MANY_ERRORS)
    with pytest.raises(spectrace.UsageError) as why:
        read_plan("s.toml")
    assert why.value.text == EXPECTED_REPORT


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "s.toml: there is nothing to run"),
        ("run = 3", "s.toml:1: run: expected a table"),
        ("[[run]]\nsizes = { RM = 3 }", "s.toml:1: run 1: `spec` is missing"),
        ("[[run]]\nspec = ", "s.toml: not TOML: Invalid value"),
        ('[[run]]\nspec = "a.spec"', "s.toml:2: run 1, spec: 1 error in a.spec"),
        ('[[run]]\nspec = "-"', "s.toml:2: run 1, spec: a sweep reads specs from files"),
        ('[[run]]\nspec = "coffee_can"\nsizes.beans = "1..1000000"', "s.toml:3: run 1, sizes.beans: 1,000,000 values"),
        ('[[run]]\nspec = "die_hard"\nsizes = { small = "1..400", big = "1..400" }', "s.toml:1: run 1: 160,000 runs"),
        ('[[run]]\nspec = "die_hard"\nsizes.goal = "1-4"', "s.toml:3: run 1, sizes.goal: goal=1-4: goal is a number"),
        ('[[run]]\nspec = "die_hard"\n[[plot]]\nx = "goal"\ny = { a = 1 }', "s.toml:5: plot 1, y: {'a': 1} is neither"),
        ('[[run]]\nspec = "raft"\ncommand = "run"\ntimers = "Timout=1s"', "s.toml:4: run 1, timers: raft has no action `Timout`"),
        ('[[run]]\nspec = []', "s.toml:2: run 1, spec: an empty list: nothing would run"),
    ],
)  # fmt: skip
def test_a_single_error(
    text: str, message: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("a.spec").write_text("protocol a\nvar x: intt = 0\n")
    Path("s.toml").write_text(text)
    with pytest.raises(spectrace.UsageError) as why:
        read_plan("s.toml")
    assert why.value.text.startswith(message)


def runs(plan: SweepPlan) -> list[dict[str, Any]]:
    return [
        {"instance": r.instance, **r.sizes, **r.settings, "n": r.repetition}
        for r in plan.runs.values()
    ]


def test_lists_and_ranges_are_combined() -> None:
    run = {
        "spec": "two_phase_commit",
        "sizes": {"RM": [1, "3..4"], "wait_for_all": [True, False]},
        "repeat": 2,
    }
    planned = runs(read_plan({"run": run}))
    assert len(planned) == 12 and planned[0] == {
        "instance": "three",
        "RM": 1,
        "wait_for_all": True,
        "n": 1,
    }
    assert [r["RM"] for r in planned] == [1] * 4 + [3] * 4 + [4] * 4
    assert runs(read_plan({"run": [run, run]})) == planned


def test_a_size_with_the_name_of_a_column(tmp_path: Path) -> None:
    """It is called `sizes.NAME` in tables and plots."""
    spec = tmp_path / "mine.spec"
    spec.write_text(
        "protocol mine\nparam states: int\nvar x: 0..states = 0\nterminal: true\n"
        "instance one: states = 1\n"
    )
    run = {"spec": str(spec), "sizes": {"states": [1, 2]}}
    (plot,) = read_plan({"run": run, "plot": {"x": "sizes.states", "y": "states"}}).plots
    assert plot.x == "sizes.states"


@pytest.mark.parametrize("command", MEASURED)
def test_settings_are_flags_and_parameters(command: str) -> None:
    """Each setting is a flag of the command, and a parameter of the library function."""
    group: Any = typer.main.get_command(app)
    flags = {flag for p in group.get_command(None, command).params for flag in p.opts}
    parameters = inspect.signature(getattr(spectrace, command)).parameters
    for name, key in kind_of(command).keys.items():
        assert key.flag is None or (key.flag in flags and key.keyword in parameters), name


def test_requested_figures_determine_symmetry() -> None:
    run = {"spec": "die_hard"}
    assert runs(read_plan({"run": run}))[0] == {"instance": "film", "n": 1}
    assert [r["symmetry"] for r in runs(read_plan({"run": run, "measure": "states"}))] == [False]
    assert [
        r["symmetry"] for r in runs(read_plan({"run": run, "measure": ["states", "orbits"]}))
    ] == [False, True]
    assert (
        runs(read_plan({"run": run, "plot": {"x": "goal", "y": ["states"]}}))[0]["symmetry"]
        is False
    )


def test_figures_by_message() -> None:
    """`FIGURE.MESSAGE` is a figure if a spec of the sweep has that message."""
    run = {"spec": "ricart_agrawala", "witness": "Critical"}
    plot = {"x": "nodes", "y": "witness_messages.Reply"}
    assert read_plan({"run": run, "plot": plot, "measure": "witness_messages.Request"}).plots
    with pytest.raises(spectrace.UsageError, match="no spec here has a message `Replay`"):
        read_plan({"run": run, "measure": "witness_messages.Replay"})
    with pytest.raises(spectrace.UsageError, match="there is no column `states"):
        read_plan({"run": run, "measure": "states.Reply"})


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "utf-32"])
def test_encodings(encoding: str, tmp_path: Path) -> None:
    text = 'title = "Größe"\r\n[[run]]\r\nspec = "die_hard"\r\ninstance = "*"\r\n'
    (tmp_path / "s.toml").write_bytes(text.encode(encoding))
    plan = read_plan(tmp_path / "s.toml")
    assert plan.title == "Größe" and len(plan.runs) > 1


def test_spec_paths_are_relative_to_the_sweep_file(tmp_path: Path) -> None:
    (tmp_path / "mine.spec").write_text(
        "protocol mine\nvar x: 0..3 = 0\naction Up\n    require x < 3\n    x := x + 1\n"
        "terminal: x == 3\n"
    )
    (tmp_path / "s.toml").write_text('[[run]]\nspec = "mine.spec"')
    (run,) = read_plan(tmp_path / "s.toml").runs.values()
    assert run.spec == str(tmp_path / "mine.spec") and run.instance is None


def test_files_in_the_guide() -> None:
    text = (Path(__file__).parents[2] / "docs" / "how-to" / "sweep.md").read_text(encoding="utf-8")
    blocks = re.findall(r"^```toml[^\n]*\n(.*?)^```", text, flags=re.M | re.S)
    assert [len(read_plan(tomllib.loads(b)).runs) for b in blocks] == [12, 60, 6]


@pytest.mark.parametrize(
    "path",
    [
        path
        for path in sorted((Path(__file__).parents[2] / "experiments").glob("*.toml"))
        if not path.name.endswith(".run.toml")
    ],
    ids=lambda p: p.stem,
)
def test_experiments_have_no_errors(path: Path) -> None:
    assert read_plan(path).plots


def test_a_changed_abstract_spec_changes_the_key_of_a_run(tmp_path: Path) -> None:
    """Runs are stored by the text of their spec and of those that it refines."""
    below = tmp_path / "below.spec"
    above = tmp_path / "above.spec"
    above.write_text(
        "protocol above\nvar x: 0..3 = 0\naction Up\n    require x < 3\n    x := x + 1\n"
        "terminal: true\n"
    )
    below.write_text(above.read_text().replace("above", "below") + "refines above\n    x = x\n")
    sweep = {"run": {"spec": str(below), "engine": "python"}}
    (before,) = read_plan(sweep).runs
    assert list(read_plan(sweep).runs) == [before]
    above.write_text(above.read_text().replace("x < 3", "x < 2"))
    assert list(read_plan(sweep).runs) != [before]
