"""ITF files of the first release: `simulate -o` of a spec with values of every kind, and
`run --record` of a shipped one.
"""

from __future__ import annotations

import json
from pathlib import Path

import spectrace
from spectrace.core.report.trace import read_itf, states_from_itf
from spectrace.logs.api.validate import validate

HERE = Path(__file__).parent


def test_a_walk_is_still_read() -> None:
    spec = HERE / "shapes.spec"
    walk = HERE / "walk.itf.json"
    assert validate(str(spec), [str(walk)], None, None).exit == 0
    states = states_from_itf(spectrace.bind(str(spec)), read_itf(walk.read_bytes(), "walk"))
    assert [(cells[0], cells[1_000_000]) for cells in states[-1]["far"].values()] == [
        (0, 1),
        (0, 1),
    ]


def test_a_changed_walk_is_not(tmp_path: Path) -> None:
    data = json.loads((HERE / "walk.itf.json").read_text())
    data["states"][3]["far"]["#map"][0][1]["else"] = {"#bigint": "7"}
    (tmp_path / "walk.itf.json").write_text(json.dumps(data))
    assert (
        validate(str(HERE / "shapes.spec"), [str(tmp_path / "walk.itf.json")], None, None).exit
        == 14
    )


def test_a_recorded_run_is_still_read() -> None:
    assert validate("two_phase_commit", [str(HERE / "run.itf.json")], None, None).exit == 0
