"""Async code that uses time as services do. The drivers whose names begin with `Bug` have one."""

import asyncio
import dataclasses
import datetime as dt
import queue
import threading
import time
from time import monotonic

from spectrace.testing import Driver, action


class Base(Driver, spec="service.spec"):
    checks_itself = True

    def setup(self):
        self.started, self.wrong = 0, False
        self.init()

    def init(self):
        pass

    @action
    async def Use(self):
        self.started += 1
        await self.use()

    def observe(self):
        return {"started": self.started, "wrong": self.wrong}


class TtlCache(Base):
    async def use(self):
        import cachetools

        cache = cachetools.TTLCache(4, ttl=30)
        cache["k"] = 1
        await asyncio.sleep(30)
        self.wrong |= "k" in cache


class Lease(Base):
    def init(self):
        self.until = 0.0

    async def use(self):
        while (left := self.until - time.monotonic()) > 0:
            await asyncio.sleep(left)
        self.until = until = time.monotonic() + 10
        await asyncio.sleep(10)
        self.wrong |= time.monotonic() < until


class Bucket(Base):
    def init(self):
        self.tokens, self.at, self.lock, self.passed = 1.0, monotonic(), asyncio.Lock(), []

    async def use(self):
        async with self.lock:
            while True:
                now = monotonic()
                self.tokens, self.at = min(1, self.tokens + (now - self.at) * 3), now
                if self.tokens >= 1:
                    break
                await asyncio.sleep((1 - self.tokens) / 3)
            self.tokens -= 1
            self.wrong |= bool(self.passed) and now - self.passed[-1] < 0.33
            self.passed.append(now)


class Backoff(Base):
    async def use(self):
        start = time.time()
        for n in range(4):
            await asyncio.sleep(0.1 * 2**n)
        self.wrong |= time.time() - start < 1.499


class Ticker(Base):
    async def use(self):
        loop = asyncio.get_running_loop()
        due = time.monotonic()
        for _ in range(3):
            due += 5
            tick = asyncio.Event()
            loop.call_at(due, tick.set)
            await tick.wait()
            self.wrong |= time.monotonic() < due - 0.001


class Deadline(Base):
    async def use(self):
        try:
            async with asyncio.timeout(20) as limit:
                self.wrong |= not 19 < limit.when() - time.monotonic() <= 20.001
                await asyncio.Event().wait()
        except TimeoutError:
            self.wrong |= asyncio.get_running_loop().time() < limit.when() - 0.001


class Debounce(Base):
    def init(self):
        self.handle = None

    async def use(self):
        loop = asyncio.get_running_loop()
        if self.handle:
            self.handle.cancel()
        self.handle = loop.call_later(2, self.flush)
        self.wrong |= not 1 < self.handle.when() - loop.time() <= 2.001

    def flush(self):
        self.wrong |= self.handle.when() > asyncio.get_running_loop().time() + 0.001


@dataclasses.dataclass
class Session:
    made: float = dataclasses.field(default_factory=time.time)
    seen: dt.datetime = dataclasses.field(default_factory=dt.datetime.now)
    tick: float = dataclasses.field(default_factory=time.monotonic)


class Stamps(Base):
    async def use(self):
        await asyncio.sleep(100)
        s = Session()
        ages = [
            time.time() - s.made,
            (dt.datetime.now() - s.seen).total_seconds(),
            monotonic() - s.tick,
        ]
        self.wrong |= not all(-0.001 <= age < 5 for age in ages)


class Worker(Base):
    def init(self):
        self.jobs = queue.Queue()
        self.thread = threading.Thread(target=self.work, daemon=True)
        self.thread.start()

    def work(self):
        while (job := self.jobs.get()) is not None:
            self.wrong |= not time.monotonic() - job[0] >= 0
            job[1].set()

    async def use(self):
        await asyncio.sleep(60)
        done = threading.Event()
        self.jobs.put((time.monotonic(), done))
        for _ in range(50):
            if done.is_set():
                return
            await asyncio.sleep(0.1)
        self.wrong = True

    def teardown(self):
        self.jobs.put(None)
        self.thread.join()


class Heartbeat(Base):
    def init(self):
        self.end, self.beat = threading.Event(), time.time()
        self.thread = threading.Thread(target=self.work, daemon=True)
        self.thread.start()

    def work(self):
        while not self.end.wait(0.01):
            self.beat = time.time()

    async def use(self):
        for _ in range(3):
            await asyncio.sleep(1)
            beat = self.beat
            self.wrong |= beat > time.time()

    def teardown(self):
        self.end.set()
        self.thread.join()


class Blocking(Base):
    async def use(self):
        start = time.perf_counter()
        await asyncio.to_thread(time.sleep, 0.002)
        self.wrong |= time.perf_counter() - start < 0.002


BOOT = time.monotonic()


class Uptime(Base):
    async def use(self):
        before = time.monotonic() - BOOT
        await asyncio.sleep(1)
        self.wrong |= before < 0 or time.monotonic() - BOOT < before + 0.999


class Snowflake(Base):
    last = 0

    async def use(self):
        for _ in range(3):
            while (now := time.time_ns() // 1_000_000) <= self.last:
                self.wrong |= now < self.last
            self.last = now
        await asyncio.sleep(0.5)


class Anyio(Base):
    async def use(self):
        import anyio

        start = time.monotonic()
        with anyio.move_on_after(3):
            await anyio.sleep_forever()
        self.wrong |= time.monotonic() - start < 2.999


class Server(Driver, spec="server.spec"):
    checks_itself = True

    async def setup(self):
        self.started, self.wrong = 0, False
        self.network.listen("other", 1, None)

    async def serve(self, reader, writer):
        try:
            writer.write(await reader.readline())
        except OSError:
            pass
        finally:
            writer.close()

    @action
    async def Use(self):
        self.started += 1
        port = 7000 + self.started
        async with await asyncio.start_server(self.serve, "shop", port) as server:
            task = asyncio.create_task(server.serve_forever())
            reader, writer = await asyncio.open_connection("shop", port)
            writer.write(b"a\n")
            self.wrong |= await reader.readline() != b"a\n"
            writer.close()
            task.cancel()
        self.wrong |= server.is_serving()

    observe = Base.observe


class BugLease(Base):  # does not look again after the wait
    def init(self):
        self.until, self.holders = 0.0, 0

    async def use(self):
        if (left := self.until - time.monotonic()) > 0:
            await asyncio.sleep(left + 1)
        self.until = time.monotonic() + 10
        self.holders += 1
        self.wrong |= self.holders > 1
        await asyncio.sleep(5)
        self.holders -= 1


class BugUnits(Base):  # the expiry is in milliseconds
    async def use(self):
        expires = time.time() + 30_000
        await asyncio.sleep(31)
        self.wrong |= time.time() < expires


class BugIds(Base):  # two calls in one millisecond
    def init(self):
        self.ids = set()

    async def use(self):
        key = int(time.time() * 1000)
        self.wrong |= key in self.ids
        self.ids.add(key)


class BugStale(Base):  # checks the token, and then waits
    async def use(self):
        expires = dt.datetime.now(dt.UTC) + dt.timedelta(seconds=5)
        await asyncio.sleep(1)
        self.wrong |= dt.datetime.now(dt.UTC) > expires
