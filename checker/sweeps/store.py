"""The store of a sweep: a SQLite file with one row for each finished run."""

from __future__ import annotations

import contextlib
import json
import os
import platform
import sqlite3
import time
from collections.abc import Iterable
from importlib import import_module
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from types import TracebackType

from spectrace.checker.errors import Mistake
from spectrace.checker.sweeps.kind import FAILED, Row, Run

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
COMMIT_INTERVAL = 0.2  # seconds


class Store:
    """The stored runs.  `add` commits at most once per COMMIT_INTERVAL, so a sweep that is killed loses those added since."""

    def __init__(self, path: Path | None) -> None:
        """path: None keeps the runs in memory.  Raises Mistake."""
        self.path, self._committed, self._lock = path, time.monotonic(), None
        try:
            if path is not None:
                self._lock = _locked(path)
            self.base = sqlite3.connect(":memory:" if path is None else path, isolation_level=None, timeout=30)
            self._prepare()
        except (sqlite3.Error, OSError) as why:
            self._unlock()
            text = why.strerror if isinstance(why, OSError) and why.strerror else str(why)
            raise Mistake(f"cannot use {path}: {text.lower()}", "--store names another file") from None
        self.versions, self.machine = versions(), machine()

    def __enter__(self) -> Store:
        return self

    def __exit__(self, kind: type[BaseException] | None, why: BaseException | None, trace: TracebackType | None) -> None:
        self.commit()
        self.base.close()
        self._unlock()

    def _prepare(self) -> None:
        (found,) = self.base.execute("PRAGMA user_version").fetchone()
        tables = [name for (name,) in self.base.execute("SELECT name FROM sqlite_master")]
        if found not in (0, FORMAT) or (tables and not found):
            raise sqlite3.DatabaseError("it is of another program, or of a later version of spectrace")
        if not found:
            columns = ", ".join(f"{name} {kind}" for name, kind in COLUMNS.items())
            self.base.execute("BEGIN IMMEDIATE")
            self.base.execute(f"CREATE TABLE runs ({columns})")
            self.base.execute(f"PRAGMA user_version = {FORMAT}")
            self.base.execute("COMMIT")

    def _unlock(self) -> None:
        if self._lock is not None:
            os.close(self._lock)
            self._lock = None

    def rows(self, keys: Iterable[str]) -> dict[str, Row]:
        """The stored runs with these keys."""
        wanted, found = set(keys), {}
        for values in self.base.execute(f"SELECT {', '.join(COLUMNS)} FROM runs"):
            row = dict(zip(COLUMNS, values, strict=True))
            if row["key"] in wanted:
                found[row["key"]] = row | {name: json.loads(row[name]) for name in ("sizes", "settings", "figures")}
        return found

    def add(self, key: str, run: Run, spec: str, found: Row, repeated_by: str) -> None:
        """Stores a finished run."""
        if not self.base.in_transaction:
            self.base.execute("BEGIN IMMEDIATE")
        figures = {name: value for name, value in found.items() if name not in COLUMNS}
        row = {
            **{name: found.get(name) for name in ("verdict", "property", "message", "stopped_by", "exit", "seconds", "started")},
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
        names = ", ".join(f":{name}" for name in COLUMNS)
        self.base.execute(f"INSERT OR REPLACE INTO runs ({', '.join(COLUMNS)}) VALUES ({names})", row)
        if time.monotonic() - self._committed > COMMIT_INTERVAL:
            self.commit()

    def commit(self) -> None:
        if self.base.in_transaction:
            self.base.execute("COMMIT")
        self._committed = time.monotonic()


def is_done(run: Run, row: Row | None, retry: bool) -> bool:
    """Can the stored row be reused for this run?  Not if it hit a limit that has since been raised, nor, with `retry`, if it
    failed."""
    if row is None or (retry and row["verdict"] in FAILED):
        return False
    limit, before = {"time": (run.time_limit, row["time_limit"]), "memory": (run.max_memory, row["max_memory"])}.get(
        row["stopped_by"], (0, 0)
    )
    return before is None or (limit is not None and limit <= before)


def _locked(path: Path) -> int:
    """Opens and locks the file against other sweeps.  Keep the descriptor open as long as the database: closing it would drop
    SQLite's locks."""
    number = os.open(path, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o666)
    try:
        import fcntl

        fcntl.flock(number, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        os.close(number)
        raise sqlite3.OperationalError("another sweep is writing to it") from None
    except OSError:  # a file system without locks
        pass
    return number


def versions() -> str:
    """The versions of spectrace, Python, llvmlite and Z3."""
    # No import statement: the checker may not depend on the cluster, which the package imports.
    own = import_module("spectrace").__version__
    found = [f"spectrace {own}", f"Python {platform.python_version()}"]
    for name in ("llvmlite", "z3-solver"):
        with contextlib.suppress(PackageNotFoundError):
            found.append(f"{name} {version(name)}")
    return ", ".join(found)


def machine() -> str:
    """Processor, cores and system."""
    processor = platform.processor() or platform.machine()
    with contextlib.suppress(OSError, StopIteration):
        lines = Path("/proc/cpuinfo").read_text(encoding="utf-8", errors="replace").splitlines()
        processor = next(line.split(":", 1)[1].strip() for line in lines if line.startswith("model name"))
    return f"{os.cpu_count()} × {processor}, {platform.system()} {platform.release()}"


__all__ = ["Store", "is_done", "machine"]
