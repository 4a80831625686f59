"""Records of 0.1.0 whose nodes were killed.

The last steps of such a node may be on its disk but missing from its record.
"""

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import Any

import pytest

from spectrace import load
from spectrace.logs.files.lines import Log
from spectrace_impl.records.record import RecordResult, validate_record

pytestmark = pytest.mark.stored
DATA = Path(__file__).parent / "data" / "killed"


def read_record(node: str) -> list[dict[str, Any]]:
    return [
        json.loads(x)
        for x in gzip.decompress((DATA / f"{node}.ndjson.gz").read_bytes()).splitlines()
    ]


def validate_with(folder: Path, replaced: dict[str, list[dict[str, Any]]]) -> RecordResult:
    logs = []
    for node in ("Server1", "Server2", "Server3"):
        file = folder / f"{node}.ndjson"
        file.write_text(
            "".join(json.dumps(x) + "\n" for x in replaced.get(node, read_record(node)))
        )
        logs.append(Log(str(file)))
    return validate_record(load("zab"), logs)


@pytest.fixture
def killed() -> tuple[list[dict[str, Any]], int]:
    """A node's record, and the index of a restart that follows a persisted step."""
    rows = read_record("Server2")
    return rows, next(
        i for i, x in enumerate(rows) if x["event"] == "restart" and rows[i - 2].get("persisted")
    )


def test_a_persisted_step_may_be_missing_before_a_restart(tmp_path: Path, killed: Any) -> None:
    rows, restart = killed
    assert validate_with(tmp_path, {}).verdict == "accept"
    result = validate_with(tmp_path, {"Server2": rows[: restart - 2] + rows[restart - 1 :]})
    assert result.verdict == "accept", result.rejected


def test_nothing_else_may_be_missing(tmp_path: Path, killed: Any) -> None:
    rows, restart = killed
    middle = next(
        i
        for i, x in enumerate(rows)
        if x["event"] == "step" and x["persisted"] and rows[i + 1]["event"] == "step"
    )
    assert (
        validate_with(tmp_path, {"Server2": rows[:middle] + rows[middle + 1 :]}).verdict == "reject"
    )
    rows[restart]["state"]["phase"] = "leading"  # a restart resets the phase
    assert validate_with(tmp_path, {"Server2": rows}).verdict == "reject"
