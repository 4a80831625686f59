"""Records of 0.1.0 whose nodes were killed: the last steps of a node may be on its disk, and not in
its record.
"""

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import Any

import pytest

from spectrace import load
from spectrace.conformance.logs.lines import Log
from spectrace.conformance.records.record import RecordResult, validate_record

DATA = Path(__file__).parent / "data" / "killed"


def lines(node: str) -> list[dict[str, Any]]:
    return [
        json.loads(x)
        for x in gzip.decompress((DATA / f"{node}.ndjson.gz").read_bytes()).splitlines()
    ]


def held(where: Path, changed: dict[str, list[dict[str, Any]]]) -> RecordResult:
    logs = []
    for node in ("Server1", "Server2", "Server3"):
        file = where / f"{node}.ndjson"
        file.write_text("".join(json.dumps(x) + "\n" for x in changed.get(node, lines(node))))
        logs.append(Log(str(file)))
    return validate_record(load("zab"), logs)


@pytest.fixture
def killed() -> tuple[list[dict[str, Any]], int]:
    """What a node has recorded, and where it starts again after a step that it has persisted."""
    rows = lines("Server2")
    return rows, next(
        i for i, x in enumerate(rows) if x["event"] == "restart" and rows[i - 2].get("persisted")
    )


def test_a_persisted_step_may_be_missing_before_a_restart(tmp_path: Path, killed: Any) -> None:
    rows, at = killed
    assert held(tmp_path, {}).verdict == "accept"
    found = held(tmp_path, {"Server2": rows[: at - 2] + rows[at - 1 :]})
    assert found.verdict == "accept", found.rejected


def test_nothing_else_may_be_missing(tmp_path: Path, killed: Any) -> None:
    rows, at = killed
    middle = next(
        i
        for i, x in enumerate(rows)
        if x["event"] == "step" and x["persisted"] and rows[i + 1]["event"] == "step"
    )
    assert held(tmp_path, {"Server2": rows[:middle] + rows[middle + 1 :]}).verdict == "reject"
    rows[at]["state"]["phase"] = "leading"  # which no restart remembers
    assert held(tmp_path, {"Server2": rows}).verdict == "reject"
