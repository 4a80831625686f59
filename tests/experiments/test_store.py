"""The store of a sweep: its lock, a sweep that dies, a disk that fills."""

from __future__ import annotations

import fcntl
import sqlite3
import struct
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path

import pytest

import spectrace
from spectrace.experiments.sweeps.kind import SweepRun
from spectrace.experiments.sweeps.store import RunStore, is_done

RUNS = {"run": {"spec": "two_phase_commit", "engine": "python", "sizes": {"RM": 1}, "repeat": 6}}


def count_rows(store: Path) -> int:
    with closing(sqlite3.connect(store)) as base:
        return int(base.execute("SELECT count(*) FROM runs").fetchone()[0])


@pytest.mark.slow
def test_a_row_is_stored_before_it_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("spectrace.experiments.sweeps.store.FREE_COMMIT_SECONDS", 1e9)
    store = tmp_path / "runs.sqlite"
    seen = []
    spectrace.sweep(RUNS, jobs=1, store=store, progress=lambda *_: seen.append(count_rows(store)))
    assert seen == list(range(7)) and list(tmp_path.iterdir()) == [store]


def test_a_postponed_commit_happens_without_another_row(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("spectrace.experiments.sweeps.store.FREE_COMMIT_SECONDS", -1e9)
    path = tmp_path / "runs.sqlite"
    with RunStore(path) as store:
        store.add("first", SweepRun("check", "a"), "a", {}, "")
        while not count_rows(path):
            time.sleep(0.05)
        store.add("second", SweepRun("check", "a"), "a", {}, "")
    assert count_rows(path) == 2


@pytest.mark.skipif(not hasattr(fcntl, "F_OFD_SETLK"), reason="imitates BSD on Linux")
def test_where_flock_conflicts_with_the_locks_of_sqlite(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    whole_file = struct.pack("hhqqi4x", fcntl.F_WRLCK, 0, 0, 0, 0)
    monkeypatch.setattr(
        fcntl, "flock", lambda file, _: fcntl.fcntl(file, fcntl.F_OFD_SETLK, whole_file)
    )
    store = tmp_path / "runs.sqlite"
    (tmp_path / "link").symlink_to(store)
    with RunStore(store):
        assert count_rows(store) == 0
        with pytest.raises(spectrace.UsageError, match="another sweep"):
            RunStore(tmp_path / "link")
    with RunStore(tmp_path / "link"):
        pass


@pytest.mark.slow
def test_a_disk_that_fills(tmp_path: Path) -> None:
    file = tmp_path / "s.toml"
    file.write_text(
        '[[run]]\nspec = "two_phase_commit"\nengine = "python"\nsizes.RM = 1\nrepeat = 40\n'
    )
    program = """
import resource
resource.setrlimit(resource.RLIMIT_FSIZE, (40_000, 40_000))
from spectrace.start import main
main()
"""
    done = subprocess.run(
        [sys.executable, "-B", "-c", program, "sweep", file], capture_output=True, text=True
    )
    assert done.returncode == 1 and "cannot write" in done.stderr and "resumes" in done.stderr
    kept = count_rows(tmp_path / "s.sqlite")
    assert 0 < kept < 40 and spectrace.sweep(file, jobs=1).ran == 40 - kept


@pytest.mark.parametrize(
    ("stored", "given", "is_reused"),
    [
        (None, None, True),
        (None, 1 << 40, False),
        (1 << 30, 1 << 30, True),
        (1 << 30, 1 << 40, False),
    ],
)
def test_a_run_without_enough_memory_is_repeated_with_more(stored, given, is_reused) -> None:
    row = {"verdict": "unknown", "exit": 20, "stopped_by": "memory", "max_memory": stored}
    assert is_done(SweepRun("check", "mutex", max_memory=given), row, retry=False) == is_reused
