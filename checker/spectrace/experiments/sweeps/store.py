"""The store of `spectrace sweep`: a SQLite file with one row for each finished run.

A run is one execution of a command such as `check`. Its key hashes its arguments and the text of
its spec, so a sweep that was interrupted or extended executes only the runs that are missing.
`is_done` says when a stored row is out of date nevertheless. The measured numbers (figures)
depend on the command, and so share one JSON column.

The table `specs` has the texts of the specs by their hashes, and names those that are shipped. So
their runs are still found when a later release ships another text.

A lock file keeps two sweeps from using one store at the same time.
"""

from __future__ import annotations

import contextlib
import json
import os
import platform
import sqlite3
import threading
import time
from collections.abc import Iterable, Iterator
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path

from spectrace.core.interface.commands import __version__
from spectrace.core.interface.errors import Exit, UsageError
from spectrace.core.interface.files import find_changed_data
from spectrace.core.interface.runtime import lock_file, name_processor
from spectrace.experiments.sweeps.kind import (
    FAILED,
    Row,
    SweepRun,
)
from spectrace.experiments.sweeps.versions import IS_BIASED, relocate_data, upgrade_row

# Stored as SQLite's `user_version`. Version 2 has the columns of 1, but its runs may have samples,
# and its paths are relative to the sweep's file. In version 3, what a run has not checked has a
# weight and a cause. A store gets the newest one when a run is added.
FORMAT = 3
COLUMNS = {
    "key": "TEXT PRIMARY KEY",  # see `plan.key_of`
    "command": "TEXT",
    "spec": "TEXT",
    "source": "TEXT",  # hash of the spec's text
    "instance": "TEXT",
    "sizes": "TEXT",  # JSON, like `settings` and `figures`
    "settings": "TEXT",
    "seed": "INTEGER",
    "repetition": "INTEGER",
    "time_limit": "REAL",
    "max_memory": "INTEGER",
    "verdict": "TEXT",
    "property": "TEXT",
    "message": "TEXT",
    "stopped_by": "TEXT",
    "exit": "INTEGER",
    "figures": "TEXT",
    "seconds": "REAL",
    "started": "TEXT",
    "versions": "TEXT",
    "machine": "TEXT",
    "repeated_by": "TEXT",  # the command line that reproduces this run
}
SPEC_COLUMNS = "source TEXT PRIMARY KEY, shipped TEXT, text TEXT"
RESULT_COLUMNS = ("verdict", "property", "message", "stopped_by", "exit", "seconds", "started")
# Commits are batched while their total time exceeds FREE_COMMIT_SECONDS plus COMMIT_SHARE of the
# time since the store was opened.
FREE_COMMIT_SECONDS = 1.0
COMMIT_SHARE = 0.05
COMMIT_DELAY = 0.2  # seconds until a postponed commit


class RunStore:
    """The stored runs.

    Each is committed when it is added, so a sweep that is killed loses none. If runs finish so fast
    that commits would slow the sweep down, a timer commits them in batches.
    """

    def __init__(self, path: Path | None) -> None:
        """Opens or creates the store at `path`, or for None one in memory. Raises UsageError."""
        self.path = path
        self._opened = time.monotonic()
        self._commit_seconds = 0.0
        self._pending: list[Row] = []
        self._pending_specs: list[tuple[str, str | None, str]] = []
        self._timer: threading.Timer | None = None
        self._failed = False  # has a commit of the timer failed? Then each `add` commits at once
        self._lock = threading.RLock()
        with (
            self._reporting_errors("use", "--store names another file"),
            contextlib.ExitStack() as cleanup,
        ):
            if path is not None:
                cleanup.enter_context(_lock_store(path))
                # SQLite would not say why it fails. A finished sweep only needs to read.
                is_stored = os.path.isfile(path)
                os.close(os.open(path, os.O_RDONLY if is_stored else os.O_RDWR | os.O_CREAT, 0o666))
            self.db = sqlite3.connect(
                ":memory:" if path is None else path,
                isolation_level=None,
                timeout=30,
                check_same_thread=False,
            )
            cleanup.callback(self.db.close)
            self._prepare()
            self._cleanup = cleanup.pop_all()
        self.versions = get_versions()
        self.machine = describe_machine()

    def __enter__(self) -> RunStore:
        return self

    def __exit__(self, *_: object) -> None:
        with self._lock, self._cleanup:
            self.commit()

    @contextlib.contextmanager
    def _reporting_errors(self, verb: str, hint: str) -> Iterator[None]:
        """Turns errors of SQLite and of the system into UsageError."""
        try:
            yield
        except (sqlite3.Error, OSError) as error:
            text = getattr(error, "strerror", None) or str(error)
            if getattr(error, "sqlite_errorname", "").startswith("SQLITE_READONLY"):
                text = "it or its folder is read-only"
                hint = "copy it to a folder that you can write, and name the copy with --store"
            raise UsageError(f"cannot {verb} {self.path}: {text.lower()}", hint) from None

    def _prepare(self) -> None:
        """Creates the table in a new database, and refuses one in an unknown format."""
        (stored_format,) = self.db.execute("PRAGMA user_version").fetchone()
        tables = [name for (name,) in self.db.execute("SELECT name FROM sqlite_master")]
        # A new database has the version 0. One that has it and also has tables is not a store.
        if stored_format not in range(FORMAT + 1) or (tables and not stored_format):
            raise sqlite3.DatabaseError(
                "it was written by another program, or by a later version of spectrace"
            )
        if not stored_format:
            columns = ", ".join(f"{name} {kind}" for name, kind in COLUMNS.items())
            self.db.execute("BEGIN IMMEDIATE")
            self.db.execute(f"CREATE TABLE runs ({columns})")
            self.db.execute(f"PRAGMA user_version = {FORMAT}")
            self.db.execute("COMMIT")

    def rows(self, keys: Iterable[str]) -> dict[str, Row]:
        """The stored runs with these keys."""
        wanted = set(keys)
        rows = {}
        with self._lock, self._reporting_errors("read", "--store names another file"):
            self.commit()
            stored = self.db.execute(f"SELECT {', '.join(COLUMNS)} FROM runs").fetchall()
        for values in stored:
            row = dict(zip(COLUMNS, values, strict=True))
            if row["key"] in wanted:
                row |= {name: json.loads(row[name]) for name in ("sizes", "settings", "figures")}
                rows[row["key"]] = upgrade_row(row)
        return rows

    def list_shipped(self) -> list[tuple[str, str]]:
        """The name and the hash of each text of a shipped spec that has runs, the latest first."""
        with self._lock, self._reporting_errors("read", "--store names another file"):
            if not self.db.execute("SELECT 1 FROM sqlite_master WHERE name = 'specs'").fetchone():
                return []
            query = "SELECT shipped, source FROM specs WHERE shipped NOTNULL ORDER BY rowid DESC"
            return self.db.execute(query).fetchall()

    def add_spec(self, source: str, shipped: str | None, text: str) -> None:
        """Stores the text of a spec, together with the next run."""
        with self._lock:
            self._pending_specs.append((source, shipped, text))

    def add(self, key: str, run: SweepRun, spec: str, measured: Row, repeated_by: str) -> None:
        """Stores a finished run. Raises UsageError.

        `measured` is its result. The entries in RESULT_COLUMNS have columns of their own, and those
        that name no column are the figures.
        """
        figures = {name: value for name, value in measured.items() if name not in COLUMNS}
        row = {
            **{name: measured.get(name) for name in RESULT_COLUMNS},
            "key": key,
            "command": run.command,
            "spec": spec,
            "source": run.source,
            "instance": run.instance,
            "sizes": json.dumps({**run.sizes, **measured.get("sizes", {})}),
            "settings": json.dumps(run.settings),
            "seed": run.settings.get("seed"),
            "repetition": run.repetition,
            "time_limit": run.time_limit,
            "max_memory": run.max_memory,
            "figures": json.dumps(figures),
            "versions": self.versions,
            "machine": measured.get("machine", self.machine),
            "repeated_by": repeated_by,
        }
        with self._lock:
            self._pending.append(row)
            allowed = FREE_COMMIT_SECONDS + COMMIT_SHARE * (time.monotonic() - self._opened)
            if self._commit_seconds < allowed or self._failed:
                self.commit()
            elif self._timer is None:
                self._timer = threading.Timer(COMMIT_DELAY, self._commit_later)
                self._timer.start()

    def commit(self) -> None:
        """Writes the pending runs. Raises UsageError."""
        with self._lock:
            if self._timer is not None:
                self._timer.cancel()
                self._timer = None
            if not self._pending:
                return
            started = time.monotonic()
            names = ", ".join(f":{name}" for name in COLUMNS)
            insert = f"INSERT OR REPLACE INTO runs ({', '.join(COLUMNS)}) VALUES ({names})"
            hint = "the stored runs are kept; once there is space, the same command resumes"
            with self._reporting_errors("write", hint), self.db:
                self.db.execute("BEGIN IMMEDIATE")
                self.db.executemany(insert, self._pending)
                self.db.execute(f"CREATE TABLE IF NOT EXISTS specs ({SPEC_COLUMNS})")
                self.db.executemany(
                    "INSERT OR IGNORE INTO specs VALUES (?, ?, ?)", self._pending_specs
                )
                self.db.execute(f"PRAGMA user_version = {FORMAT}")
            self._pending.clear()
            self._pending_specs.clear()
            self._commit_seconds += time.monotonic() - started

    def _commit_later(self) -> None:
        try:
            self.commit()
        except UsageError:
            self._failed = True  # the next `add` tries again, and reports it


def is_done(run: SweepRun, row: Row | None, retry: bool) -> bool:
    """Can the stored row be reused for this run?

    It cannot if a file or environment variable that the run read has changed, if a limit that it
    hit was raised, or, with `retry`, if it failed or is biased.
    """
    if row is None or (retry and (row["verdict"] in FAILED or row["exit"] == Exit.BUG)):
        return False
    if (retry and row[IS_BIASED]) or find_changed_data(relocate_data(run, row), run.folder):
        return False
    if row["stopped_by"] == "time":
        return not _is_raised(row["time_limit"], run.time_limit)
    if row["stopped_by"] == "memory":
        # Without a limit of its own, the run had a worker's share of the memory. That is not
        # stored, so any limit that is given now may be higher.
        if row["max_memory"] is None:
            return run.max_memory is None
        return not _is_raised(row["max_memory"], run.max_memory)
    return True


def _is_raised(old_limit: float | None, new_limit: float | None) -> bool:
    """Is the new limit higher than the old one? None means no limit."""
    return old_limit is not None and (new_limit is None or new_limit > old_limit)


@contextlib.contextmanager
def _lock_store(path: Path) -> Iterator[None]:
    """Locks a store against other sweeps, with a temporary lock file beside it.

    On macOS, BSD and NFS a lock on the database itself would block SQLite's own locks."""
    store = Path(os.path.realpath(path))
    lock = store.parent / f".{store.name[:200]}.lock"
    with contextlib.ExitStack() as cleanup:
        # In a read-only folder, or without locks, only SQLite protects the store.
        with contextlib.suppress(OSError):
            while not _try_lock(lock, cleanup):
                cleanup.close()
            cleanup.callback(lock.unlink, missing_ok=True)
        yield


def _try_lock(lock: Path, cleanup: contextlib.ExitStack) -> bool:
    """Locks a file until `cleanup` closes. False if its last owner has deleted it meanwhile."""
    descriptor = os.open(lock, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o666)
    cleanup.callback(os.close, descriptor)
    try:
        lock_file(descriptor, wait=False)
    except BlockingIOError:
        raise sqlite3.OperationalError("another sweep is writing to it") from None
    return lock.exists() and os.path.samestat(os.fstat(descriptor), lock.stat())


def get_versions() -> str:
    """The versions of spectrace, Python, llvmlite and Z3."""
    versions = [f"spectrace {__version__}", f"Python {platform.python_version()}"]
    for name in ("llvmlite", "z3-solver"):
        with contextlib.suppress(PackageNotFoundError):
            versions.append(f"{name} {version(name)}")
    return ", ".join(versions)


def describe_machine() -> str:
    """Processor, cores and system."""
    processor = name_processor() or platform.processor() or platform.machine()
    return f"{os.cpu_count()} × {processor}, {platform.system()} {platform.release()}"
