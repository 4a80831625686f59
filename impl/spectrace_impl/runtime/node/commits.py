"""Group commit for a real cluster node: the steps of one turn of the event loop share a disk sync.

A step must be on disk before others learn of it, and a sync for each would be slow. So host.py adds
steps to `batch`, which is written as one SQLite transaction. After the sync, the node notes how far
its database has got (status.py), and appends the steps to its log file (recording.py). Only then
does it call the functions in `batch.then`, which send the messages and answers.

After a disk error nothing more is sent.
"""

from __future__ import annotations

import asyncio
import sqlite3
from collections.abc import Callable

from spectrace_impl.runtime.node.disk import DiskError, WriteBatch
from spectrace_impl.runtime.node.recording import Recording
from spectrace_impl.runtime.node.status import StatusExchange


class GroupCommit:
    """Collects steps in `batch` and commits them.

    `failure` is the first disk error; `failed` is called then. `guard` calls a function, and
    stops the node at any other error.
    """

    def __init__(
        self,
        status: StatusExchange,
        recording: Recording,
        failed: Callable[[], None],
        guard: Callable[..., None],
    ) -> None:
        self.guard = guard
        self.name = status.me
        self.disk = status.disk
        self.status = status
        self.recording = recording
        self.failed = failed
        self.batch = WriteBatch()
        self.scheduled = False
        self.failure: str | None = None

    def schedule(self) -> None:
        """Commits the batch at the end of this turn of the event loop."""
        if not self.scheduled:
            self.scheduled = True
            asyncio.get_running_loop().call_soon(self.guard, self.flush)

    def flush(self) -> None:
        """Commits the batch now."""
        if self.failure is None:
            try:
                self._commit()
            except (OSError, sqlite3.Error) as why:
                self.fail(why)

    def fail(self, why: Exception) -> None:
        """Stops the node after a disk error."""
        cause = "" if isinstance(why, DiskError) else f"{self.name} cannot write to its disk: "
        self.failure = self.failure or f"{cause}{why}"
        self.failed()

    def _commit(self) -> None:
        batch = self.batch
        self.batch = WriteBatch()
        self.scheduled = False
        lines = self.recording.encode(batch)
        if (
            batch.persist
            or batch.inbox
            or batch.handled
            or batch.outbox
            or self.disk.changed_counters
        ):
            self.disk.commit(batch)
        else:
            # not worth a sync: defer to the next batch
            self.batch.acknowledged = batch.acknowledged
        # before any message of these steps leaves
        self.status.publish()
        self.recording.write(lines, self.status)
        for act in batch.then:
            act()
