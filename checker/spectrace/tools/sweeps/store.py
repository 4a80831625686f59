"""The store of a sweep: a SQLite file with one row for each finished run."""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import platform
import sqlite3
import threading
import time
from collections.abc import Iterable, Iterator
from importlib import import_module
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from types import TracebackType

from spectrace.base.errors import UsageError
from spectrace.tools.sweeps.kind import FAILED, Row, SweepRun

FORMAT = 1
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
FREE_COMMIT_SECONDS = 1.0  # commits may take this long in all, and beyond that
COMMIT_SHARE = 0.05  # this fraction of the time
COMMIT_DELAY = 0.2  # seconds until a postponed commit


class RunStore:
    """The stored runs. Each is committed when it is added, so a sweep that is killed loses none.

    Only if runs end so fast that commits would slow the sweep down, a timer commits them
    together.
    """

    def __init__(self, path: Path | None) -> None:
        """path: None keeps the runs in memory. Raises UsageError."""
        self.path = path
        self._opened = time.monotonic()
        self._commit_seconds = 0.0
        self._pending: list[Row] = []
        self._timer: threading.Timer | None = None
        self._failed = False
        self._base_lock = threading.RLock()
        with (
            self._reporting_errors("use", "--store names another file"),
            contextlib.ExitStack() as held,
        ):
            if path is not None:
                held.enter_context(_locked(path))
                # SQLite would not say why it fails
                os.close(os.open(path, os.O_RDWR | os.O_CREAT, 0o666))
            self.base = sqlite3.connect(
                ":memory:" if path is None else path,
                isolation_level=None,
                timeout=30,
                check_same_thread=False,
            )
            held.callback(self.base.close)
            self._prepare()
            self._held = held.pop_all()
        self.versions = get_versions()
        self.machine = describe_machine()

    def __enter__(self) -> RunStore:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        why: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        with self._base_lock, self._held:
            self.commit()

    @contextlib.contextmanager
    def _reporting_errors(self, verb: str, hint: str) -> Iterator[None]:
        """Turns errors of SQLite and of the system into Mistakes."""
        try:
            yield
        except (sqlite3.Error, OSError) as why:
            text = why.strerror if isinstance(why, OSError) and why.strerror else str(why)
            raise UsageError(f"cannot {verb} {self.path}: {text.lower()}", hint) from None

    def _prepare(self) -> None:
        (stored_format,) = self.base.execute("PRAGMA user_version").fetchone()
        tables = [name for (name,) in self.base.execute("SELECT name FROM sqlite_master")]
        if stored_format not in (0, FORMAT) or (tables and not stored_format):
            raise sqlite3.DatabaseError(
                "it was written by another program, or by a later version of spectrace"
            )
        if not stored_format:
            columns = ", ".join(f"{name} {kind}" for name, kind in COLUMNS.items())
            self.base.execute("BEGIN IMMEDIATE")
            self.base.execute(f"CREATE TABLE runs ({columns})")
            self.base.execute(f"PRAGMA user_version = {FORMAT}")
            self.base.execute("COMMIT")

    def rows(self, keys: Iterable[str]) -> dict[str, Row]:
        """The stored runs with these keys."""
        wanted = set(keys)
        found = {}
        with self._base_lock, self._reporting_errors("read", "--store names another file"):
            self.commit()
            stored = self.base.execute(f"SELECT {', '.join(COLUMNS)} FROM runs").fetchall()
        for values in stored:
            row = dict(zip(COLUMNS, values, strict=True))
            if row["key"] in wanted:
                found[row["key"]] = row | {
                    name: json.loads(row[name]) for name in ("sizes", "settings", "figures")
                }
        return found

    def add(self, key: str, run: SweepRun, spec: str, found: Row, repeated_by: str) -> None:
        """Stores a finished run. Raises UsageError."""
        figures = {name: value for name, value in found.items() if name not in COLUMNS}
        row = {
            **{
                name: found.get(name)
                for name in (
                    "verdict",
                    "property",
                    "message",
                    "stopped_by",
                    "exit",
                    "seconds",
                    "started",
                )
            },
            "key": key,
            "command": run.command,
            "spec": spec,
            "source": run.source,
            "instance": run.instance,
            "sizes": json.dumps({**run.sizes, **found.get("sizes", {})}),
            "settings": json.dumps(run.settings),
            "seed": run.settings.get("seed"),
            "repetition": run.repetition,
            "time_limit": run.time_limit,
            "max_memory": run.max_memory,
            "figures": json.dumps(figures),
            "versions": self.versions,
            "machine": found.get("machine", self.machine),
            "repeated_by": repeated_by,
        }
        with self._base_lock:
            self._pending.append(row)
            allowed = FREE_COMMIT_SECONDS + COMMIT_SHARE * (time.monotonic() - self._opened)
            if self._commit_seconds < allowed or self._failed:
                self.commit()
            elif self._timer is None:
                self._timer = threading.Timer(COMMIT_DELAY, self._commit_later)
                self._timer.start()

    def commit(self) -> None:
        """Writes the pending runs. Raises UsageError."""
        with self._base_lock:
            if self._timer is not None:
                self._timer.cancel()
                self._timer = None
            if not self._pending:
                return
            started = time.monotonic()
            names = ", ".join(f":{name}" for name in COLUMNS)
            insert = f"INSERT OR REPLACE INTO runs ({', '.join(COLUMNS)}) VALUES ({names})"
            hint = "the stored runs are kept; once there is space, the same command resumes"
            with self._reporting_errors("write", hint), self.base:
                self.base.execute("BEGIN IMMEDIATE")
                self.base.executemany(insert, self._pending)
            self._pending.clear()
            self._commit_seconds += time.monotonic() - started

    def _commit_later(self) -> None:
        try:
            self.commit()
        except UsageError:
            self._failed = True  # the next `add` tries again, and reports it


def is_done(run: SweepRun, row: Row | None, retry: bool) -> bool:
    """Can the stored row be reused for this run? Not if it hit a limit that has since been raised,
    nor, with `retry`, if it failed.
    """
    if row is None or (retry and row["verdict"] in FAILED):
        return False
    limit, before = {
        "time": (run.time_limit, row["time_limit"]),
        "memory": (run.max_memory, row["max_memory"]),
    }.get(row["stopped_by"], (0, 0))
    return before is None or (limit is not None and limit <= before)


@contextlib.contextmanager
def _locked(path: Path) -> Iterator[None]:
    """Locks a store against other sweeps, by a file beside it that exists meanwhile.

    On macOS, BSD and NFS a lock on the database itself would block SQLite's own locks."""
    store = Path(os.path.realpath(path))
    lock = store.parent / f".{store.name[:200]}.lock"
    with contextlib.ExitStack() as held:
        # In a read-only folder, or without locks, only SQLite protects the store.
        with contextlib.suppress(OSError):
            while not _try_lock(lock, held):
                held.close()
            held.callback(lock.unlink, missing_ok=True)
        yield


def _try_lock(lock: Path, held: contextlib.ExitStack) -> bool:
    """Locks a file until `held` closes. False if its last owner has deleted it meanwhile."""
    number = os.open(lock, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o666)
    held.callback(os.close, number)
    try:
        fcntl.flock(number, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise sqlite3.OperationalError("another sweep is writing to it") from None
    return lock.exists() and os.path.samestat(os.fstat(number), lock.stat())


def get_versions() -> str:
    """The versions of spectrace, Python, llvmlite and Z3."""
    # No import statement: the checker may not depend on the cluster, which the package imports.
    own = import_module("spectrace").__version__
    versions = [f"spectrace {own}", f"Python {platform.python_version()}"]
    for name in ("llvmlite", "z3-solver"):
        with contextlib.suppress(PackageNotFoundError):
            versions.append(f"{name} {version(name)}")
    return ", ".join(versions)


def describe_machine() -> str:
    """Processor, cores and system."""
    processor = platform.processor() or platform.machine()
    with contextlib.suppress(OSError, StopIteration):
        lines = Path("/proc/cpuinfo").read_text(encoding="utf-8", errors="replace").splitlines()
        processor = next(
            line.split(":", 1)[1].strip() for line in lines if line.startswith("model name")
        )
    return f"{os.cpu_count()} × {processor}, {platform.system()} {platform.release()}"


__all__ = ["RunStore", "describe_machine", "is_done"]
