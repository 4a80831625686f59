"""The command lines, flags, library calls and programs of the last release keep working."""

from __future__ import annotations

import json
import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import recorded

# These now give a stronger result, and the former one with the changelog's `--instance-only`.
NOW_FOR_ANY_SIZE = (
    "spectrace prove Ballot.tla --json",
    "spectrace prove Ballot.tla --find-lemmas",
    "spectrace prove commit.spec -D RM=2 --json",
    "spectrace prove commit.spec -D RM=2 --find-lemmas --write",
    "spectrace prove login.spec --json",
    "spectrace prove tally.spec --json",
)


@cache
def load_recording(name: str) -> dict[str, Any]:
    recording = json.loads((recorded.RECORDINGS / name).read_text())
    assert isinstance(recording, dict)
    return recording


@pytest.mark.mostly_slow(every=24)
@pytest.mark.parametrize("line", recorded.lines())
def test_a_command_line(line: str, tmp_path: Path, ask: recorded.Ask):
    is_random = re.match(r"spectrace (simulate|drive .* --threads) ", line)
    before = load_recording("commands.json")[line]
    if line.startswith(NOW_FOR_ANY_SIZE):
        (tmp_path / "plain").mkdir()
        for old, new in zip(before, ask("run_line", line, tmp_path / "plain"), strict=True):
            assert new["exit"] == (0 if old["exit"] == 15 else old["exit"])
        line = line.replace("spectrace prove ", "spectrace prove --instance-only ")
    _compare(before, ask("run_line", line, tmp_path), recorded.RANDOM_KEYS if is_random else set())


def _compare(before: list[Any], now: list[Any], may_differ: set[str]) -> None:
    for old, new in zip(before, now, strict=True):
        assert new["exit"] == old["exit"]
        assert new.get("says") == old.get("says")
        old_keys = {k for k in old.get("keys", ()) if not recorded.is_user_key(k)}
        assert old_keys <= set(new.get("keys", ())), "keys are gone"
        same = {k: v for k, v in old.get("same", {}).items() if k not in may_differ}
        assert {k: new["same"].get(k) for k in same} == same


def test_every_flag(ask: recorded.Ask):
    """Each flag keeps its name, arity and default, and does not become required."""
    now = ask("flags")
    for command, flags in load_recording("flags.json").items():
        names = {name: flag for opts, flag in now[command].items() for name in opts.split()}
        for opts, old in flags.items():
            for name in opts.split():
                new = names[name]
                assert new["default"] == old["default"], name
                assert new["takes"] == old["takes"], name
                assert new["several"] == old["several"] or name == "--faults", name
                assert old["must"] or not new["must"], name


def test_the_library(ask: recorded.Ask):
    """Every documented name still exists, and calls that were valid still are."""
    now = ask("library")
    for name, old in load_recording("library.json").items():
        new = now[name]
        assert set(old.get("has", ())) <= set(new.get("has", ())), name
        assert old.get("members", {}).items() <= new.get("members", {}).items(), name
        if "takes" in old:
            assert _callable_as_before(old["takes"], new["takes"]), name


def _callable_as_before(old: list[list[Any]], new: list[list[Any]]) -> bool:
    """Do the parameters keep their names and positions, and are all new ones optional?"""
    remaining = {
        name: (i, positional, optional) for i, (name, positional, optional) in enumerate(new)
    }
    for old_index, (name, was_positional, was_optional) in enumerate(old):
        if name not in remaining:
            return False
        index, positional, optional = remaining.pop(name)
        if was_positional and not (positional and index == old_index):
            return False
        if was_optional and not optional:
            return False
    return all(optional for _, _, optional in remaining.values())


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize("program", recorded.programs(), ids=lambda path: path.stem)
def test_a_program(program: Path, tmp_path: Path, ask: recorded.Ask):
    assert ask("run_program", program, tmp_path) == program.with_suffix(".txt").read_text()
