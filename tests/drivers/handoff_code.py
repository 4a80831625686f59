"""An asyncio implementation of handoff.spec, with bugs that can be switched on, and its driver."""

import asyncio
from dataclasses import dataclass

from spectrace.testing import Driver, action, on

# Each bug, with the length of its shortest failure.
BUGS = {"no flush": 6, "duplicate during an await": 8, "stale answer": 10, "flag not reset": 11}


@dataclass(frozen=True)
class Grant:
    e: int


@dataclass(frozen=True)
class Revoke:
    e: int


@dataclass(frozen=True)
class Released:
    w: str
    e: int


class Coordinator:
    def __init__(self, network, bug=None):
        self.network = network
        self.bug = bug
        self.epoch = 0
        self.owner = None
        self.target = None

    def move(self, worker):
        if self.owner is None:
            self._grant(worker)
        else:
            self.target = worker
            self.network.send(self.owner, Revoke(self.epoch))

    def _grant(self, worker):
        self.epoch += 1
        self.owner = worker
        self.network.send(worker, Grant(self.epoch))

    def handle(self, message):
        is_current = message.e == self.epoch or self.bug == "stale answer"
        if self.target is not None and message.w == self.owner and is_current:
            self._grant(self.target)
            self.target = None


class Worker:
    def __init__(self, name, network, store, bug=None):
        self.name = name
        self.network = network
        self.store = store
        self.bug = bug
        self.phase = "idle"
        self.seen = 0
        self.revoked = False
        self.writes = []
        self.task = None

    def write(self, value):
        self.writes.append(value)

    def handle(self, message):
        if isinstance(message, Grant):
            if message.e > self.seen:
                self.seen = message.e
                self.phase = "loading"
                self.task = asyncio.create_task(self._load())
        elif message.e > self.seen:
            self.seen = message.e
            self._release()
        elif message.e == self.seen:
            self._revoke()

    def _revoke(self):
        if self.phase == "loading":
            self.revoked = True
        elif self.phase == "serving" and self.writes and self.bug != "no flush":
            self.phase = "flushing"
            self.task = asyncio.create_task(self._flush())
        elif self.phase != "flushing" or self.bug == "duplicate during an await":
            self._release()

    async def _load(self):
        await self.store.load(self.name)
        if self.revoked:
            self.revoked = self.bug == "flag not reset"
            self._release()
        else:
            self.phase = "serving"

    async def _flush(self):
        await self.store.flush(self.name)
        self.writes.clear()
        self._release()

    def _release(self):
        self.phase = "idle"
        self.network.send("coord", Released(self.name, self.seen))


class Handoff(Driver, spec="handoff.spec", instance="two"):
    def setup(self, bug=None):
        store = self.gated("load", "flush")
        self.coord = Coordinator(self.network, bug)
        self.workers = {w: Worker(w, self.network, store, bug) for w in self.sort("Worker")}

    @action
    def Move(self, w):
        self.coord.move(w)

    @action
    def Write(self, worker):
        self.workers[worker].write(1)

    @action
    def Loaded(self, worker):
        self.release("load", worker)

    @action
    def Flushed(self, worker):
        self.release("flush", worker)

    @on("Grant", "Revoke", "Released")
    def deliver(self, to, message):
        self.workers.get(to, self.coord).handle(message)

    def observe(self):
        return {"owner": self.coord.owner, "phase": {n: w.phase for n, w in self.workers.items()}}
