"""Opens the database of a real cluster node unless it has lost data, and replaces a node that has.

A node whose disk is lost or rolled back has forgotten its votes and promises, which can break the
protocol. So its database is compared with outside evidence of how far it had got: the files
NAME.witness, in which nodes note their own and their peers' progress (witness.py), and the log of
its steps, NAME.ndjson. If the database is behind, the node refuses to start.

`spectrace run --replace NAME` then starts it from the initial state under the old name. No spec has
such a step. So the node first has the others commit a request without it: a quorum of them then
holds everything that was acknowledged. That suffices only for the processes that the spec's
settings list as `replaceable`. The new database gets a higher *origin*, the time of the
replacement, by which peers tell it from one that has merely lost data.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import closing, nullcontext, suppress
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import NoReplyError, UsageError
from spectrace_impl.runtime.node.disk import DamageError, Disk, DiskError, WriteBatch
from spectrace_impl.runtime.node.witness import read_witness
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.records.journal import has_later_writes, list_pieces

SUFFIXES = ("db", "db-wal", "db-shm", "witness", "ndjson", "ndjson.old")  # of a node's files
REPLACE_TIMEOUT = 60.0  # seconds for the others to commit a request
FORCED_TIMEOUT = 10.0  # the same with --force, after which the node is replaced anyway
EPOCH = 1_735_689_600  # origins are seconds since 2025, which keeps vector clocks within 63 bits
FORCE_HINT = "--force replaces it anyway, which is NOT safe: acknowledged writes may be lost"


def request_replacement(folder: Path, name: str, force: bool) -> None:
    """Makes the next start of a node replace it."""
    (folder / f"{name}.replace").write_text("force" if force else "")


def open_disk(
    folder: Path, name: str, plan: ClusterPlan, tell: Callable[[dict[str, Any]], None]
) -> Disk:
    """The database of a node. Raises DiskError. `tell` is called with reports for the user."""
    request = folder / f"{name}.replace"
    if request.exists():
        force = request.read_text() == "force"
        request.unlink()
        _require_damage(folder, name, plan)
        with suppress(DiskError) if force else nullcontext():  # even then, waiting lowers the risk
            _commit_without(folder, name, plan, FORCED_TIMEOUT if force else REPLACE_TIMEOUT)
        tell({"odd": f"is replaced by an empty node; {_replace(folder, name, plan)} has its files"})
    return _open_checked(folder, name, plan)


def _open_checked(folder: Path, name: str, plan: ClusterPlan) -> Disk:
    """Opens a node's database. Raises DamageError if other files show that it has lost data."""
    path = folder / f"{name}.db"
    record = folder / f"{name}.ndjson"
    # the files of its peers count too, so in a shared folder they need not be running
    witnessed = {f.name: p for f in folder.glob("*.witness") if (p := read_witness(f).get(name))}
    has_record = record.exists() and record.stat().st_size > 0
    if not path.exists() and (witnessed or has_record):
        raise DamageError(path, "is missing")
    disk = Disk(path, plan.process(plan.addresses[name]).vars)
    evidence = sorted(file for file, p in witnessed.items() if not disk.history.has_reached(p))
    if has_record and not disk.counter("boots"):
        evidence.append(record.name)
    evidence += [f.name for f in list_pieces(record) if has_later_writes(f, disk.last_lines())]
    if evidence:
        disk.close()
        if any(map(disk.history.is_foreign, witnessed.values())):
            raise DamageError(path, "is the database of another node or cluster")
        raise DamageError(path, f"is rolled back: it lacks data that {evidence[0]} shows it had")
    return disk


def _require_damage(folder: Path, name: str, plan: ClusterPlan) -> None:
    """Raises DiskError if the node is healthy.

    A `--replace` that was left in a script must not empty a healthy node at each start.
    """
    try:
        with closing(_open_checked(folder, name, plan)) as disk:
            if disk.counter("started"):
                raise DiskError(f"{name} shows no damage; start it without --replace", alone=True)
    except DamageError:
        pass


def _commit_without(folder: Path, name: str, plan: ClusterPlan, seconds: float) -> None:
    """Waits until the other nodes have committed a new request. Raises DiskError."""
    from spectrace_impl.runtime.store.client import Session

    why = "the spec serves no store, so nothing shows that the others have its data"
    end = time.monotonic() + seconds
    while plan.protocol.service and time.monotonic() < end:
        try:
            with closing(Session(folder, REPLACE_TIMEOUT / 6)) as session:
                session.ask("get", "")
            return
        except UsageError, NoReplyError:
            why = "the others commit no request without it, so they may lack its data"
            time.sleep(0.1)
    raise DiskError(f"{name} is not replaced: {why}; {FORCE_HINT}", alone=True)


def _replace(folder: Path, name: str, plan: ClusterPlan) -> Path:
    """Gives a node a new database. Returns the folder to which its old files have moved."""
    origins = [p.origin for f in folder.glob("*.witness") if (p := read_witness(f).get(name))]
    origin = max([int(time.time()) - EPOCH, *(earlier + 1 for earlier in origins)])
    aside = folder / "replaced" / f"{name}-{origin}"
    aside.mkdir(parents=True, exist_ok=True)
    for file in filter(Path.exists, (folder / f"{name}.{suffix}" for suffix in SUFFIXES)):
        file.replace(aside / file.name)
    with closing(Disk(folder / f"{name}.db", plan.process(plan.addresses[name]).vars)) as disk:
        disk.count("origin", origin)
        # its messages must have higher numbers than those of its predecessor
        disk.count("boots", origin)
        for peer in plan.addresses:
            disk.count(f"to {peer}", origin << 32)
        disk.commit(WriteBatch())
    return aside
