"""Drivers for tally.spec."""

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
