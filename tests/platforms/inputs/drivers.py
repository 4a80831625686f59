"""Drivers for tally.spec."""

import os
import sqlite3
import time

from spectrace.testing import Driver, action


class Right(Driver, spec="tally.spec"):
    def setup(self):
        self.count = 0

    def observe(self):
        return {"count": self.count}

    @action
    def Add(self):
        self.count += 1

    @action
    async def Clear(self):
        self.count = 0


class Wrong(Right, spec="tally.spec"):
    @action
    def Add(self):
        self.count = 1


class Hanging(Right, spec="tally.spec"):
    @action
    def Add(self):
        time.sleep(3600)


class Stamping(Right, spec="tally.spec"):
    checks_itself = True

    @action
    def Add(self):
        self.count += 1
        time.sleep(3600)
        with open("stamp", "w") as file:
            file.write("x")
        db = sqlite3.connect(":memory:")
        (stamp,) = db.execute("SELECT strftime('%s', 'now') + 0").fetchone()
        db.close()
        time.sleep(3600)
        assert 3599 < time.time() - os.path.getmtime("stamp") < 4000
        assert 3599 < time.time() - stamp < 4000
