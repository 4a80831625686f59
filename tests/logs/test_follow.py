"""`validate --follow` on a file that grows, and the guards and fields in `--coverage`."""

from __future__ import annotations

import gzip
import json
import os
import signal
import time
from contextlib import closing
from itertools import count
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from called import REPO

import spectrace
from spectrace.cli import run
from spectrace.logs.api.validate import _run_with_growing_sizes, validate
from spectrace.logs.events.binding import load_binding
from spectrace.logs.files.following import FollowedLog

TRACES = REPO / "traces"

BINDING = TRACES / "two_phase_commit/binding.toml"
GOOD = TRACES / "two_phase_commit/accepted/commit.ndjson"
BAD = TRACES / "two_phase_commit/rejected/early_commit.ndjson"


COMMAND = ["validate", "two_phase_commit", "-b", str(BINDING), "--follow", "--json"]


def test_a_rejection_is_reported_at_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any
) -> None:
    log = tmp_path / "log.ndjson"
    lines = BAD.read_text().splitlines(keepends=True)
    log.write_text("".join(lines[:3]) + lines[3][:10])
    parts = iter([lines[3][10:], "".join(lines[4:7])])

    def more(_: float) -> None:
        with log.open("a") as f:
            f.write(next(parts))

    monkeypatch.setattr(time, "sleep", more)
    assert run([*COMMAND, str(log)]) == 14
    assert json.loads(capsys.readouterr().out)["diagnosis"]["place"].endswith(":7")


def test_a_log_that_is_not_there_yet_is_waited_for(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any
) -> None:
    log = tmp_path / "log.ndjson"
    text = BAD.read_text()
    parts = iter(["", text[:5], text[5:]])

    def more(_: float) -> None:
        with log.open("a") as f:
            f.write(next(parts))

    monkeypatch.setattr(time, "sleep", more)
    assert run([*COMMAND, str(log)]) == 14
    assert "waiting for" in capsys.readouterr().err


@pytest.mark.slow
def test_a_log_outgrows_the_sizes_that_it_had_at_first(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any
) -> None:
    log = tmp_path / "log.ndjson"
    packed = TRACES / "pysyncobj/accepted/crash.ndjson.gz"
    lines = gzip.decompress(packed.read_bytes()).decode().splitlines(keepends=True)
    log.write_text("".join(lines[:60]))
    parts = iter(["".join(lines[60:80]), "".join(lines[80:])])

    def more(_: float) -> None:
        if (part := next(parts, None)) is None:
            os.kill(os.getpid(), signal.SIGINT)
        with log.open("a") as f:
            f.write(part or "")

    monkeypatch.setattr(time, "sleep", more)
    binding = TRACES / "pysyncobj/binding.toml"
    assert (
        run(
            [
                "validate",
                "pysyncobj",
                str(log),
                "-b",
                str(binding),
                "--follow",
                "--coverage",
                "--json",
            ]
        )
        == 130
    )
    report = json.loads(capsys.readouterr().out)
    assert (
        report["lines"] == len(lines)
        and report["coverage"]["rules"]["receive"] == sum('"ev":"recv"' in x for x in lines) > 0
    )


@pytest.mark.verdict
def test_ctrl_c_gives_the_verdict_so_far(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: Any
) -> None:
    log = tmp_path / "log.ndjson"
    log.write_text("".join(GOOD.read_text().splitlines(keepends=True)[:4]) + '{"half')
    monkeypatch.setattr(time, "sleep", lambda _: signal.raise_signal(signal.SIGINT))
    before = signal.getsignal(signal.SIGINT)
    assert run([*COMMAND, str(log)]) == 130
    report = json.loads(capsys.readouterr().out)
    assert report["interrupted"] and report["verdict"] == "accept" and report["lines"] == 4
    assert signal.getsignal(signal.SIGINT) is before
    assert run([*COMMAND, str(log), str(log)]) == 1


def test_a_log_ends_when_follow_is_switched_off(tmp_path: Path) -> None:
    file = tmp_path / "log.ndjson"
    file.write_text('{"n":1}\n{"n":2}\n')
    with closing(FollowedLog(str(file))) as log:
        log.follow = True
        rows = iter(log)
        assert next(rows).data == {"n": 1}
        log.follow = False
        assert [x.data["n"] for x in rows] == [2]


def test_coverage_counts_guards_and_finds_no_unread_field() -> None:
    answer = validate(spectrace.load("two_phase_commit"), [str(GOOD)], load_binding(BINDING))
    data = answer.coverage.data()
    held = sum(
        n["held"] or 0
        for text, n in data["guards"].items()
        if "require rm_state == working" in text
    )
    assert held == data["actions"]["Prepare"] + data["actions"]["ChooseToAbort"] == 3
    assert "guards (steps in which it held" in "\n".join(answer.lines(True))
    assert data["unread"] == []


def test_ctrl_c_hides_no_line_that_an_earlier_pass_has_read(tmp_path: Path) -> None:
    (path := tmp_path / "log.ndjson").write_text('{"n": 1}\n{"n": 2}\n{"n": 3}\n')
    with closing(FollowedLog(str(path))) as log:
        log.follow = True
        first = iter(log)
        assert [next(first).number, next(first).number] == [1, 2]
        log.interrupted = True
        assert [line.number for line in log] == [1, 2]


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("is_interrupted", "verdicts"),
    [(False, ["accept", "accept", "reject"]), (True, ["reject", "accept"]), (True, ["accept"])],
    ids=["grows", "a new name", "interrupted"],
)
def test_a_followed_log_has_the_verdict_of_its_last_sizes(
    is_interrupted: bool, verdicts: list[str]
) -> None:
    """With Ctrl-C, a pass is final although the sizes still grow."""
    sizes = (Mock(sizes=min(n, 2)) for n in count())
    reports = [Mock(provisional=x, **{"result.explained": 5}) for x in verdicts]
    log = Mock(interrupted=is_interrupted, **{"source.has_ended": False})
    found = _run_with_growing_sizes(sizes.__next__, Mock(side_effect=reports), log)
    assert found is reports[-1]
