"""A record with a field of the wrong type is refused or rejected, with its file and line."""

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import Any

import pytest
from called import REPO
from shipped import load

from spectrace import Error, cli
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import RecordResult, validate_record

pytestmark = pytest.mark.verdict
Lines = list[dict[str, Any]]
SERVICE = {"process": "TM", "param": "v", "log": "ready", "until": None, "part": None}


@pytest.fixture(scope="module")
def lines(simulate: Any) -> Lines:
    return [
        json.loads(x) for x in simulate("two_phase_commit", faults="", seconds=0.2)[1].splitlines()
    ]


def validated_lines(file: Path, lines: Lines) -> RecordResult:
    file.write_text("".join(json.dumps(x) + "\n" for x in lines))
    return validate_record(load("two_phase_commit"), [Log(str(file))])


@pytest.mark.parametrize(
    "damage",
    [
        {"format": None},
        {"instance": []},
        *({"sizes": x} for x in (None, {"RM": "x"}, {"RM": None})),
        *({"nodes": x} for x in (None, "x", {"a": 1}, {"a": [[], 1]}, {"a": ["RM", None]})),
        {"service": SERVICE},
    ],
    ids=str,
)
def test_a_damaged_first_line_is_an_error(
    lines: Lines, tmp_path: Path, damage: dict[str, Any]
) -> None:
    with pytest.raises(Error, match=r"record:1\b"):
        validated_lines(tmp_path / "record", [lines[0] | damage, *lines[1:]])


@pytest.mark.parametrize(
    "damage",
    [
        {"node": []},
        {"received": []},
        {"sent": [[]], "state": None},
        {"sent": [{"id": "RM1.1." + "9" * 5000, "to": "TM", "message": "Prepared", "rm": "RM1"}]},
    ],
    ids=lambda damage: next(iter(damage)),
)
def test_a_damaged_step_is_rejected(lines: Lines, tmp_path: Path, damage: dict[str, Any]) -> None:
    at = next(
        i for i, x in enumerate(lines) if (x.get("node"), x.get("action")) == ("RM1", "Prepare")
    )
    result = validated_lines(
        tmp_path / "record", [lines[0] | {"part": True}, *lines[1:at], lines[at] | damage]
    )
    assert result.verdict == "reject" and result.place.endswith(f"record:{at + 1}")


@pytest.mark.parametrize(
    "event",
    [
        {"event": "partition", "sides": None},
        {"event": "invoke", "node": "c", "client": [1], "number": 1, "op": "get", "args": ["a"]},
        {"event": "resume", "state": {}, "clock": {}, "sent": [1, 0]},
        {
            "event": "resume",
            "node": "RM1",
            "state": {"rm_state": "working"},
            "clock": {"RM1": None},
            "sent": [1, 0],
        },
    ],
    ids=lambda event: event["event"],
)
def test_another_damaged_event_is_rejected(
    lines: Lines, tmp_path: Path, event: dict[str, Any]
) -> None:
    result = validated_lines(
        tmp_path / "record", [lines[0] | {"part": True}, {"n": 2, "at": 0, **event}]
    )
    assert result.verdict == "reject" and result.place.endswith("record:2")


def test_a_node_of_a_simulation_restarts_only_after_a_crash(capsys: Any, tmp_path: Path) -> None:
    lines = (
        gzip.decompress((REPO / "traces/multi_paxos/accepted/run.ndjson.gz").read_bytes())
        .decode()
        .splitlines()
    )
    node = next(x["node"] for x in map(json.loads, lines) if x.get("event") == "restart")
    at = next(i for i, x in enumerate(lines) if '"event":"crash"' in x and node in x)
    lines[at] = lines[at].replace(node, "Acceptor2")
    file = tmp_path / "run.ndjson"
    file.write_text("\n".join(lines) + "\n")
    assert cli.run(["validate", "multi_paxos", str(file)]) == 14
    assert f"{node} restarts without having crashed" in capsys.readouterr().out


@pytest.mark.parametrize("comments", [0, 1])
def test_the_last_line_is_checked_also_below_a_comment(
    lines: Lines, tmp_path: Path, comments: int
) -> None:
    last = max(i for i, x in enumerate(lines) if x.get("event") == "step")
    wrong = [*lines[:last], lines[last] | {"action": "on Unheard"}]
    result = validated_lines(tmp_path / "record", [{"header": "a comment"}] * comments + wrong)
    assert result.verdict == "reject" and result.place.endswith(f":{last + 1 + comments}")
