"""Each driver opens sessions, and checks their age. Only `Stale` has a bug."""

import asyncio
import sqlite3
import time
from contextlib import closing
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from spectrace.testing import Driver, action

BOOTED = time.time()


@dataclass
class Session:
    since: datetime = field(default_factory=datetime.now)


class Slept(Driver, spec="sessions.spec"):
    def setup(self):
        self.opened = self.closed = 0

    @action
    async def Visit(self):
        self.opened += 1
        await self.serve()
        self.closed += 1

    def observe(self):
        return {"opened": self.opened, "closed": self.closed}

    async def serve(self):
        began = time.monotonic()
        await asyncio.sleep(0.1)
        assert time.monotonic() > began


class Stamped(Slept):
    async def serve(self):
        session = Session()
        await asyncio.sleep(0.1)
        assert datetime.now() - session.since >= timedelta(0)


class Uptime(Slept):
    async def serve(self):
        assert time.time() >= BOOTED


class Stored(Slept):
    async def serve(self):
        with closing(sqlite3.connect(":memory:")) as database:
            (stamp,) = database.execute("SELECT CAST(strftime('%s', 'now') AS int)").fetchone()
        assert stamp <= time.time()


class Stale(Slept):
    async def serve(self):
        self.current = session = Session()
        await asyncio.sleep(0.1)
        assert self.current is session
