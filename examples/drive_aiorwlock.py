"""aiorwlock, a readers-writer lock for asyncio. The lock decides who enters, and when."""

import aiorwlock

from spectrace.testing import Driver, action


class Lock(Driver, spec="rwlock.spec", instance="three"):
    outputs = ("Read", "Write")

    def setup(self):
        self.lock = aiorwlock.RWLock()
        self.work = self.gated("finish")

    @action
    async def Ask(self, t, write):
        async with self.lock.writer if write else self.lock.reader:
            self.did("Write" if write else "Read", t)
            await self.work.finish(t)

    @action
    def Leave(self, t):
        self.release("finish", t)

    @action
    def Cancel(self, t):
        self.cancel("Ask", t)


class Races(Lock, instance="lenient"):
    """Also cancels tasks between two turns of the event loop."""

    settle = False
