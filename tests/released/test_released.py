"""What was written against a release keeps working: its command lines, flags, library and
programs.
"""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import recorded

RELEASES = sorted(p.parent.name for p in recorded.HERE.glob("*/commands.txt"))


@cache
def told(release: str, name: str) -> dict[str, Any]:
    """What a release answered."""
    found = json.loads((recorded.HERE / release / name).read_text())
    assert isinstance(found, dict)
    return found


@pytest.mark.parametrize(
    ("release", "line"), [(r, line) for r in RELEASES for line in recorded.lines(r)]
)
def test_a_command_line(release: str, line: str, tmp_path: Path, ask: recorded.Ask):
    then = told(release, "commands.json")[line]
    now = ask("answers", line, tmp_path)
    assert len(then) == len(now)
    free = recorded.BY_CHANCE if line.startswith("spectrace simulate ") else set()
    for old, new in zip(then, now, strict=True):
        assert new["exit"] == old["exit"]
        assert new.get("says") == old.get("says")
        there = {k for k in old.get("keys", ()) if not recorded.by_user(k)}
        assert there <= set(new.get("keys", ())), "keys are gone"
        same = {k: v for k, v in old.get("same", {}).items() if k not in free}
        assert {k: new["same"].get(k) for k in same} == same


@pytest.mark.parametrize("release", RELEASES)
def test_every_flag(release: str, ask: recorded.Ask):
    """It is there under its name, takes a value as it did, is as little needed, and means the same
    if it is left out.
    """
    now = ask("flags")
    for command, flags in told(release, "flags.json").items():
        names = {name: flag for opts, flag in now[command].items() for name in opts.split()}
        for opts, old in flags.items():
            for name in opts.split():
                new = names[name]
                assert (new["takes"], new["several"], new["default"]) == (
                    old["takes"],
                    old["several"],
                    old["default"],
                ), name
                assert old["must"] or not new["must"], name


@pytest.mark.parametrize("release", RELEASES)
def test_the_library(release: str, ask: recorded.Ask):
    """Everything public is there; calls that were right still are."""
    now = ask("library")
    for name, old in told(release, "library.json").items():
        new = now[name]
        assert set(old.get("has", ())) <= set(new.get("has", ())), name
        assert old.get("members", {}).items() <= new.get("members", {}).items(), name
        if "takes" in old:
            assert _callable_as_before(old["takes"], new["takes"]), name


def _callable_as_before(old: list[list[Any]], new: list[list[Any]]) -> bool:
    """Positions and names stay, and whatever is new can be left out."""
    names = {
        name: (at, positional, optional) for at, (name, positional, optional) in enumerate(new)
    }
    for at, (name, positional, optional) in enumerate(old):
        where, by_position, may_miss = names.pop(name, (None, False, False))
        if (
            where is None
            or (positional and (not by_position or where != at))
            or (optional and not may_miss)
        ):
            return False
    return all(optional for _, _, optional in names.values())


@pytest.mark.parametrize(
    "program",
    [p for r in RELEASES for p in recorded.programs(r)],
    ids=lambda p: f"{p.parts[-3]}-{p.stem}",
)
def test_a_program(program: Path, tmp_path: Path, ask: recorded.Ask):
    assert ask("printed", program, tmp_path) == program.with_suffix(".txt").read_text()
