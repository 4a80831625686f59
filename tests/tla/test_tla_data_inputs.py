"""Saved searches and sweeps depend on the files and environment variables that a spec has read."""

from __future__ import annotations

from pathlib import Path

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.base.errors import Error
from spectrace.core.engines.results import Verdict

# Each input is read in only one state, in the middle of the search.
MODULE = r"""
VARIABLES n, sum
Read == CASE n = 1 -> JsonDeserialize("part" \o ToString(n) \o ".json")
          [] n = 2 -> atoi((IOEnv @@ [PART2 |-> "0"])["PART" \o ToString(n)])
          [] n = 3 -> CSVRecords("rows.csv")
          [] n = 4 /\ "EXTRA" \in DOMAIN IOEnv -> 1
          [] OTHER -> 0
Init == n = 0 /\ sum = 0
Next == n < 12 /\ n' = n + 1 /\ sum' = Read
Zero == sum = 0
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write("Test.tla", module_text(MODULE, "Naturals, Sequences, TLC, Json, CSV, IOUtils"))
    write("Test.cfg", "INIT Init NEXT Next INVARIANT Zero CHECK_DEADLOCK FALSE")
    write("part1.json", "0")


def write(name: str, text: str) -> None:
    Path(name).write_text(text, encoding="utf-8")


def assert_refused(name: str) -> None:
    with pytest.raises(Error, match=f"{name} has changed"):
        spectrace.check("Test.tla", resume="saved")


@pytest.mark.slow
def test_a_search_is_resumed_only_with_the_same_data(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("UNRELATED", "a secret")
    spectrace.check("Test.tla", save="saved", max_depth=7)
    spectrace.check("Test.tla", resume="saved", max_depth=10)  # this reads none of it
    assert b"a secret" not in Path("saved/checkpoint.json").read_bytes()
    for name in ("PART2", "EXTRA"):
        monkeypatch.setenv(name, "1")
        assert_refused(f"the environment variable {name}")
        monkeypatch.delenv(name)
    for name in ("rows.csv", "part1.json"):
        write(name, "1")
        assert_refused(f"the file {name}")
        Path(name).unlink()
    write("part1.json", "0")
    assert "-inv = n > 0" in str(spectrace.tlc(["-recover", "saved", "-inv", "n > 0", "Test"]))
    monkeypatch.delenv("UNRELATED")
    assert spectrace.check("Test.tla", resume="saved").verdict is Verdict.HOLDS


@pytest.mark.slow
def test_a_sweep_repeats_a_run_whose_data_has_changed() -> None:
    def sweep() -> dict[str, object]:
        (row,) = spectrace.sweep({"run": {"spec": "Test.tla"}}, jobs=1, store="runs.sqlite")
        return row

    first = sweep()
    assert first["verdict"] == "holds"
    assert sweep() == first
    write("part1.json", "1")
    assert sweep()["verdict"] == "violated"
