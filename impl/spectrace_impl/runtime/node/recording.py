"""Decides which steps of a real cluster node go into its record, and when the lines are written.

The *record* is the NDJSON log that `spectrace validate` checks against the spec. A `Recorder`
encodes its lines, and a `Journal` manages its files, which are rotated in *pieces*. The lines of a
batch of steps go into the node's database transaction first (`encode`), and into the file after the
sync (`write`). So the file can be completed after a crash in between.

Repeated steps, such as the heartbeats of an idle leader, are left out. With `network set`, messages
may arrive again, so a step that changes nothing and was already taken in the same state simply
resends the same messages with the same ids. The record is valid without it, and an idle node writes
nothing.
"""

from __future__ import annotations

import time
from dataclasses import replace
from typing import Any

from spectrace_impl.runtime.compiled import State
from spectrace_impl.runtime.core import Core, Ready
from spectrace_impl.runtime.node.disk import Disk, WriteBatch
from spectrace_impl.runtime.node.status import StatusExchange
from spectrace_impl.runtime.plan import Envelope
from spectrace_impl.runtime.records.journal import NO_LINES, Journal
from spectrace_impl.runtime.records.record import Recorder

MAX_REMEMBERED = 10_000  # no-op steps remembered to detect repeats


class Recording:
    """The record of one node.

    Without `recorder` nothing is recorded; without `journal` the recorder writes elsewhere.
    """

    def __init__(self, core: Core, recorder: Recorder | None, journal: Journal | None) -> None:
        self.core = core
        self.recorder = recorder
        self.journal = journal
        self.omits_repeats = recorder is not None and core.plan.network == "set"
        # steps since the last change of the state → their messages
        self.unchanged: dict[Any, tuple[Envelope, ...]] = {}
        # vector clock and message counter after the last recorded step
        self.last_recorded: tuple[dict[str, int], int] = ({}, 0)

    def boot(self, disk: Disk, anew: bool = False) -> tuple[int, State | None]:
        """Opens the record. Returns the number of starts, and the variables on disk.

        anew: what follows cannot be validated together with the earlier lines.
        """
        complete = self.journal is None or self.journal.open(None if anew else disk.last_lines())
        boots = disk.boot(self.journal.make_chunk(b"") if self.journal else NO_LINES)
        stored = disk.state()
        if self.recorder:
            durable = {v: x for v, x in (stored or {}).items() if v in self.core.process.durable}
            # If earlier steps are missing from the file, the record begins with the stored state.
            resumed = None if complete or stored is None else durable
            # The clock is the one with which the node starts (host.py). How many messages its
            # previous start has sent is not known, so 1 << 62 admits any.
            self._begin(resumed, {self.core.address.name: boots << 32}, (boots - 1, 1 << 62))
        return boots, stored

    def _begin(self, state: State | None, clock: dict[str, int], sent: tuple[int, int]) -> None:
        """Begins a record, or a new piece that continues from `state`.

        sent: the last two numbers in the id of the node's last message, NODE.START.NUMBER.
        """
        assert self.recorder
        self.recorder.n = 0 if self.journal else self.recorder.n
        piece = self.journal.describe() if self.journal else {}
        self.recorder.begin(time.time(), part=True if state is not None else None, **piece)
        if state is not None:
            core = self.core
            finished = core.finished.items()
            ends = {peer: (core.used[peer], x.oldest, *sorted(x.newer)) for peer, x in finished}
            more = {"connections": ends} if core.is_tcp else {}
            self.recorder.resume(time.time(), core.address.name, state, clock, sent, **more)

    def filter(self, ready: Ready) -> tuple[Ready, bool]:
        """Returns the step as it is to take effect, and whether to record it.

        A repeated step gets the messages of the first one, and the node's vector clock and message
        counter are set back as if it had not happened.
        """
        # A request may end with a step that has been taken before, so that one is recorded anew.
        if ready.changed or (ready.request and self.core.plan.protocol.interface):
            self.unchanged.clear()
        elif (
            self.omits_repeats
            and ready.request is None
            and ready.action.action.kind not in ("start", "restart")
        ):
            e = ready.received
            key = (
                id(ready.action),
                ready.params,
                ready.choices,
                e and (e.source, e.message, e.fields),
            )
            if (before := self.unchanged.get(key)) is not None:
                self.core.clock, self.core.sent = self.last_recorded
                return replace(ready, send=before, clock=self.core.clock), False
            if len(self.unchanged) >= MAX_REMEMBERED:
                self.unchanged.clear()
            self.unchanged[key] = ready.send
        self.last_recorded = self.core.clock, self.core.sent
        return ready, True

    def encode(self, batch: WriteBatch) -> bytes:
        """The lines of a batch, which are also added to its transaction."""
        if not self.recorder:
            return b""
        now = time.time()
        self.recorder.pending += [(now, ready) for ready in batch.steps]
        text = self.recorder.drain()
        if self.journal and text:
            batch.lines = self.journal.make_chunk(text)
        return text

    def write(self, text: bytes, status: StatusExchange) -> None:
        """Writes the lines of a committed batch. Raises OSError."""
        if not (self.recorder and text):
            return
        self.recorder.write(text)
        if journal := self.journal:
            journal.state_size = max(journal.state_size, status.disk.size)
            if journal.full:
                status.announce_work(journal.state_size)
                journal.begin_piece()
                self._begin(self.core.state, self.core.clock, (self.core.boots, self.core.sent))
                self.recorder.flush()
                journal.state_size = journal.size
