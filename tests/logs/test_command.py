"""`spectrace validate`: exit codes, one JSON object, standard input, ITF files."""

from __future__ import annotations

import io
import json
import subprocess
from pathlib import Path
from typing import Any

import pytest
from called import REPO, command, environment

from spectrace.cli import run

TRACES = REPO / "traces"

BINDING = str(TRACES / "two_phase_commit/binding.toml")
GOOD = TRACES / "two_phase_commit/accepted/commit.ndjson"
BAD = TRACES / "two_phase_commit/rejected/early_commit.ndjson"


@pytest.mark.slow
def test_exit_codes(capsys: Any, tmp_path: Path) -> None:
    assert run(["validate", "two_phase_commit", str(GOOD)]) == 0
    assert run(["validate", "two_phase_commit", str(BAD), "--coverage"]) == 14
    assert "actions taken" in capsys.readouterr().out
    without_binding = tmp_path / "lonely.ndjson"
    without_binding.write_bytes(GOOD.read_bytes())
    # by the binding that is shipped with the spec
    assert run(["validate", "two_phase_commit", str(without_binding)]) == 0
    assert run(["validate", "peterson", str(without_binding)]) == 1
    assert "there is no binding.toml" in capsys.readouterr().err
    assert run(["validate", "two_phase_commit", str(without_binding), "--binding", BINDING]) == 0
    assert (
        run(
            [
                "validate",
                "two_phase_commit",
                str(without_binding),
                "--binding",
                BINDING,
                "-i",
                "nothing",
            ]
        )
        == 1
    )


def test_the_layout_of_a_rejection(capsys: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(BAD.parent)
    monkeypatch.setenv("COLUMNS", "80")
    arguments = ["validate", "two_phase_commit", BAD.name, "--binding", "../binding.toml"]
    assert run([*arguments, "--coverage"]) == 14
    lines = capsys.readouterr().out.splitlines()
    verdict = "REJECT: two_phase_commit does not allow event 6"
    assert lines[:2] == [f"two_phase_commit · {BAD.name}", verdict]
    assert f"  --> {BAD.name}:7" in lines and lines[-1] == f"{BAD.name}:7: {verdict}"
    assert run(arguments) == 14
    plain = capsys.readouterr().out
    assert max(map(len, plain.splitlines())) <= 80 and "at most" not in plain
    assert run([*arguments, "-v"]) == 14 and "at most 1" in capsys.readouterr().out


def test_json(capsys: Any) -> None:
    assert run(["validate", "two_phase_commit", str(BAD), "--json"]) == 14
    data = json.loads(capsys.readouterr().out)
    assert data["verdict"] == "reject" and data["diagnosis"]["place"].endswith(
        "early_commit.ndjson:7"
    )
    assert run(["validate", "two_phase_commit", "nowhere", "--json"]) == 1
    assert json.loads(capsys.readouterr().out)["error"]["kind"] == "usage"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("limit", "why"),
    [("--time-limit=1ms", "time limit of 0.001 s"), ("--max-memory=1M", "memory limit of 1 MiB")],
)
def test_limits(limit: str, why: str) -> None:
    """In a new process: one that has run other tests has free memory that no limit counts."""
    log = TRACES / "zookeeper/accepted/five_servers.ndjson.gz"
    words = command("validate", "zookeeper", log, limit, "--json")
    done = subprocess.run(words, capture_output=True, text=True, env=environment())
    assert done.returncode == 20, done.stderr
    data = json.loads(done.stdout)
    assert data["verdict"] == "inconclusive" and why in data["why"]


def test_standard_input(capsys: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(BAD.read_bytes())))
    assert run(["validate", "two_phase_commit", "-", "--binding", BINDING]) == 14
    assert "<stdin>:7" in capsys.readouterr().out


@pytest.mark.verdict
def test_an_initial_state_that_violates_an_invariant_is_rejected(
    capsys: Any, tmp_path: Path
) -> None:
    spec, states, log, binding = (
        tmp_path / n for n in ("up.spec", "up.itf.json", "up.ndjson", "binding.toml")
    )
    spec.write_text("""protocol up

var x: 0..3 = 2
var y: 0..3 = 0

action Up
    require y < 3
    y := y + 1

invariant Low: x < 2

instance one:
""")
    for rows in ([{"x": 2}], [{"x": 2, "y": 0}, {"x": 2, "y": 1}]):
        states.write_text(json.dumps({"vars": ["x", "y"], "states": rows}))
        assert run(["validate", str(spec), str(states)]) == 14
        out = capsys.readouterr().out
        assert "state:0" in out and "the invariant Low" in out
    log.write_text('{"event": "Up", "y": 1}\n')
    binding.write_text("""[[event]]
do = "Up"
when = 'event == "Up"'
""")
    assert run(["validate", str(spec), str(log), "--binding", str(binding)]) == 14
    assert "the invariant Low" in capsys.readouterr().out


@pytest.mark.slow
def test_itf(capsys: Any, tmp_path: Path) -> None:
    file = tmp_path / "walk.itf.json"
    assert (
        run(
            [
                "simulate",
                "alternating_bit",
                "-i",
                "faulty",
                "--traces",
                "1",
                "--seed",
                "4",
                "--no-deadlock",
                "-o",
                str(file),
            ]
        )
        == 0
    )
    assert run(["validate", "alternating_bit", str(file)]) == 0
    data = json.loads(file.read_text())
    for state in data["states"]:  # what is left out is inferred
        for name in [n for n in state if n.startswith("network") or n == "losses"]:
            del state[name]
    file.write_text(json.dumps(data))
    assert run(["validate", "alternating_bit", str(file)]) == 0
    data["states"][5]["next"] = {"#bigint": "2"}
    file.write_text(json.dumps(data))
    capsys.readouterr()
    assert run(["validate", "alternating_bit", str(file)]) == 14
    out = capsys.readouterr().out
    assert "state:5" in out and "in the spec, but 2 in the log (`next`)" in out
    assert run(["validate", "alternating_bit", str(file), str(file)]) == 1
    assert "is an ITF file" in capsys.readouterr().err
    data["states"][5]["next"] = "x"
    file.write_text(json.dumps(data))
    assert run(["validate", "alternating_bit", str(file)]) == 1
    assert f'{file}: state 5, `next`: `"x"` is not a value' in capsys.readouterr().err


def test_itf_of_other_tools(capsys: Any, tmp_path: Path) -> None:
    """Quint and Apalache write enums as variants and functions over strings as records, and add
    variables of their own.
    """
    file = tmp_path / "walk.itf"

    def rms(**other: str) -> dict[str, Any]:
        return {
            n: {"tag": s, "value": {"#tup": []}}
            for n, s in {**dict.fromkeys(("RM1", "RM2", "RM3"), "working"), **other}.items()
        }

    states: list[dict[str, Any]] = [
        {"rm_state": rms(), "mbt::actionTaken": "init", "mbt::nondetPicks": {}},
        {"rm_state": rms(RM2="prepared"), "mbt::actionTaken": "Prepare"},
    ]

    def run_validate() -> int:
        file.write_text(
            json.dumps({"#meta": {"format": "ITF", "status": "ok"}, "vars": [], "states": states})
        )
        return run(["validate", "two_phase_commit", str(file)])

    assert run_validate() == 0
    assert "warning" not in capsys.readouterr().out
    states[1]["mbt::actionTaken"] = "ChooseToAbort"
    assert run_validate() == 14
    states[0]["rm_state"] = {"#map": [["r1", "working"]]}
    capsys.readouterr()
    assert run_validate() == 1
    assert "RM is RM1, RM2, RM3; RMState is working, " in capsys.readouterr().err
