"""SQLAlchemy's QueuePool: closing an overflow connection wakes no thread that waits for one."""

import sqlite3

from sqlalchemy import QueuePool

from spectrace.testing import Driver, action


class Pool(Driver, spec="specs/pool.spec"):
    not_checked = ("lines", "own_code")  # the locks of the library are under test
    callers = "Client"
    overflow = 1

    def setup(self):
        self.pool = QueuePool(
            lambda: sqlite3.connect(":memory:", check_same_thread=False),
            pool_size=self.param("size") - self.overflow,
            max_overflow=self.overflow,
        )
        self.held = {}

    @action
    def Take(self, client):
        self.held[client] = self.pool.connect()

    @action
    def Give(self, client):
        self.held.pop(client).close()

    def observe(self):
        return {"holders": set(self.held)}

    def teardown(self):
        for connection in self.held.values():
            connection.close()


class NoOverflow(Pool):
    overflow = 0
