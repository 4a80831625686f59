"""What "as scenario" shows replays as it is pasted, or else it says why there is none."""

from __future__ import annotations

import random
import shlex
from pathlib import Path
from unittest.mock import MagicMock

import pytest
from called import Command

import spectrace
from spectrace.core.base.spec_files import find
from spectrace.core.explorer.scenarios import write_scenario

TRACES = Path(__file__).parents[2] / "traces"
LAMP = """protocol lamp
sort Lamp
param top: int
process Lamp
    var n: 0..top = 0
    action Set(to: 0..top)
        n := to
instance one: Lamp = 1, top = 1
instance two: Lamp = {left, right}, top = 2
"""
MODULE = """---- MODULE Lamp ----
EXTENDS Naturals
CONSTANT Top
VARIABLE n
Init == n = 0
Set(to, word) == n' = to
Next == \\E to \\in 0..Top, word \\in {"it's", "a b"} : Set(to, word)
====
"""
FAULTS = ["", "--faults crash", "--faults 'stop <= 2'"]
# Each spec has groups of options, and one of each group is drawn.
OPTIONS = {
    "lamp.spec": [["", "-i two"], ["", "-D top=1", "-D top=5", "-D Lamp=3"], FAULTS],
    "Lamp.tla": [["", "-D Top=5"]],
    "two_phase_commit": [["", "-i blocking"], ["", "-D RM=2", "-D wait_for_all=false"], FAULTS],
    "alternating_bit": [["", "-i noise_only"], ["", "--faults loss", "--faults duplication"]],
    "lease_lock": [FAULTS],
    "paxos": [["", "--faults crash"]],
}


@pytest.mark.parametrize(
    ("spec", "seeds"),
    [
        ("lamp.spec", range(6)),
        ("Lamp.tla", range(3)),
        *(pytest.param(x, range(4), marks=pytest.mark.slow) for x in list(OPTIONS)[2:]),
    ],
    ids=list(OPTIONS),
)
def test_drawn_steps_replay(spec: str, seeds: range, cli: Command, tmp_path, monkeypatch) -> None:
    monkeypatch.setattr("spectrace.core.explorer.server.ExplorerServer", server := MagicMock())
    server.return_value.__enter__.return_value.address = "address"
    monkeypatch.chdir(tmp_path)
    Path("lamp.spec").write_text(LAMP)
    Path("Lamp.tla").write_text(MODULE)
    Path("Lamp.cfg").write_text("INIT Init NEXT Next CONSTANT Top = 1")
    for seed in seeds:
        rng = random.Random(seed)
        options = shlex.split(" ".join(rng.choice(x) if seed else "" for x in OPTIONS[spec]))
        for _ in range(1 + seed % 2):  # a saved trace brings its own instance, sizes and faults
            assert cli("explore", spec, *options, "--no-open").code == 0
            versions, _, _, format_command = server.call_args.args
            run = versions.explorers[0]
            for _ in range(rng.randrange(5)):
                if moves := [i for i, move in enumerate(run.moves) if not move.beyond]:
                    run.take(rng.choice(moves))
            run.save("saved.json")
            options = [*(options if spec.endswith(".tla") else []), "--from", "saved.json"]
        text, command = write_scenario(run, format_command)
        assert text.startswith("#") == bool(command), text
        if not command:
            Path("pasted.spec").write_text(f"{find(spec).read_text()}\n{text}\n")
        words = shlex.split(command or "spectrace scenario pasted.spec as_explored")
        outcome = cli(*words[1:], "--json")
        assert outcome.json["verdict"] == "possible", (text, command)
        (replayed,) = outcome.json["scenarios"]
        assert replayed["instance"] == run.names[1] and len(replayed["trace"]) == len(run) + 1


def test_a_second_scenario_has_another_name() -> None:
    text = LAMP
    for _ in range(2):
        text += write_scenario(spectrace.explorer(text).take(1))[0] + "\n"
    assert [x.name for x in spectrace.load(text).scenarios] == ["as_explored", "as_explored_2"]


def test_without_a_command_there_is_only_the_reason() -> None:
    text, command = write_scenario(spectrace.explorer(LAMP, faults="crash"))
    assert (text, command) == ("# The spec declares no instance with these sizes and faults.", "")


def test_steps_that_no_scenario_can_follow(tmp_path: Path) -> None:
    bounded = (
        "protocol dial\nvar n: 0..9 = 0\naction Up\n    n += 1\ninstance one:\n    bound n < 2\n"
    )
    log = TRACES / "two_phase_commit/rejected/early_commit.ndjson"
    spectrace.explorer(LAMP).save(tmp_path / "saved.json")
    for run, reason in [
        (spectrace.explorer(bounded).go([0] * 5), "within the bound"),
        (spectrace.explorer(LAMP).go([0] * 62), "the limit is 60"),
        (spectrace.explorer("two_phase_commit", start=log), "come from a log"),
        (spectrace.explorer(tmp_path / "saved.json"), "no spec is run"),
    ]:
        text, command = write_scenario(run, lambda _: "spectrace scenario")
        assert text.startswith("# There is no scenario") and reason in text and not command
