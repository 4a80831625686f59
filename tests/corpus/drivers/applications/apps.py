"""Small services. Classes that end in Bug are faulty."""

import asyncio
import json
import logging
import logging.handlers
import os
import queue
import random
import sqlite3
import subprocess
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

from spectrace.testing import Driver, action


class App(Driver, spec="app.spec"):
    def setup(self):
        self.wrong = self.begun = self.ended = 0
        self.tmp = tempfile.TemporaryDirectory()
        self.dir = Path(self.tmp.name)
        self.start()

    def teardown(self):
        self.end()
        self.tmp.cleanup()

    def start(self):
        pass

    def end(self):
        pass

    def poke(self):
        pass

    def expect(self, ok):
        self.wrong |= not ok

    @action
    async def Use(self):
        self.begun += 1
        await self.use()
        self.ended += 1

    @action
    def Poke(self):
        self.poke()

    def observe(self):
        return {"wrong": self.wrong, "begun": self.begun, "ended": self.ended}


@dataclass
class Entry:
    value: float
    made: datetime = field(default_factory=datetime.now)


class Cache(App):
    entry = None

    def age(self):
        return (datetime.now() - self.entry.made).total_seconds()

    async def use(self):
        if not self.entry or self.age() > 60:
            self.entry = Entry(time.monotonic())
        self.expect(time.monotonic() - self.entry.value < 61)
        await asyncio.sleep(45)


class CacheBug(Cache):
    def age(self):
        return (self.entry.made - datetime.now()).total_seconds()


class Ttl(App):
    def start(self):
        import cachetools

        self.c = cachetools.TTLCache(10, 30)

    async def use(self):
        self.expect(time.time() - self.c.setdefault("k", time.time()) < 31)
        await asyncio.sleep(40)


class Bucket(App):
    def start(self):
        self.tokens, self.at, self.last = 1, time.monotonic(), None

    async def use(self):
        while True:
            now = time.monotonic()
            self.tokens = min(1, self.tokens + (now - self.at) * 0.5)
            self.at = now
            if self.tokens >= 1:
                break
            await asyncio.sleep((1 - self.tokens) / 0.5)
        self.tokens -= 1
        self.expect(self.last is None or now - self.last > 1.99)
        self.last = now


class Debounce(App):
    handle = None

    def poke(self):
        if self.handle:
            self.handle.cancel()
        self.at = time.time()
        self.handle = asyncio.get_running_loop().call_later(
            0.3, lambda: self.expect(time.time() - self.at > 0.299)
        )

    async def use(self):
        self.poke()


class Cooldown(App):
    "The first alert is always sent."

    last = 0.0

    def now(self):
        return time.time()

    async def use(self):
        if self.now() - self.last > 300:
            self.last = self.now()
        else:
            self.expect(self.begun > 1)


class BootBug(Cooldown):
    def now(self):
        return time.monotonic()


class Daily(App):
    "A quota that is reset at midnight."

    def start(self):
        self.day, self.used, self.log = date.today(), 0, []

    async def use(self):
        while True:
            if date.today() != self.day:
                self.day, self.used = date.today(), 0
            if self.used < 2:
                break
            await asyncio.sleep(
                (
                    datetime.combine(self.day + timedelta(1), datetime.min.time()) - datetime.now()
                ).total_seconds()
                + 1
            )
        self.used += 1
        self.log.append(time.strftime("%F"))
        self.expect(self.log.count(self.log[-1]) <= 2)


class Lease(App):
    def start(self):
        self.db = sqlite3.connect(":memory:", isolation_level=None)
        self.until = 0
        self.db.executescript("create table l(expires); insert into l values('2000-01-01')")

    def end(self):
        self.db.close()

    term = 30

    async def use(self):
        while not self.db.execute(
            "update l set expires=datetime('now',?) where expires<datetime('now')",
            [f"+{self.term} seconds"],
        ).rowcount:
            await asyncio.sleep(5)
        self.expect(time.time() >= self.until)
        self.until = time.time() + 25


class LeaseBug(Lease):
    term = 10


class Jobs(App):
    def start(self):
        self.db = sqlite3.connect(self.dir / "q.db", isolation_level=None)
        self.db.executescript(
            "pragma synchronous=off; create table j(id integer primary key, run_at, created default current_timestamp)"
        )

    def end(self):
        self.db.close()

    async def use(self):
        t = time.time()
        id = self.db.execute("insert into j(run_at) values(?)", [t + 20]).lastrowid
        made = self.db.execute("select created from j where id=?", [id]).fetchone()[0]
        self.expect(abs(datetime.utcnow() - datetime.fromisoformat(made)) < timedelta(seconds=3))
        while not self.db.execute(
            "select 1 from j where id=? and run_at<=unixepoch()", [id]
        ).fetchall():
            await asyncio.sleep(3)
        self.expect(time.time() - t >= 19)


class Alchemy(App):
    def start(self):
        import sqlalchemy as sa

        self.sa, self.e = sa, sa.create_engine("sqlite://")
        self.t = sa.Table(
            "s",
            sa.MetaData(),
            sa.Column("id", sa.Integer),
            sa.Column("at", sa.DateTime, server_default=sa.func.now()),
        )
        self.t.create(self.e)

    def end(self):
        self.e.dispose()

    async def use(self):
        id, t = self.begun, self.t
        q = t.select().where(t.c.id == id, t.c.at > datetime.now(UTC) - timedelta(minutes=5))
        with self.e.begin() as c:
            c.execute(t.insert().values(id=id))
            self.expect(c.execute(q).all())
        await asyncio.sleep(400)
        with self.e.begin() as c:
            self.expect(
                not c.execute(
                    t.select().where(
                        t.c.id == id, t.c.at > datetime.utcnow() - timedelta(minutes=5)
                    )
                ).all()
            )


class LockFile(App):
    "The holder dies; a lock older than 30 s is broken."

    until, stale = 0, 30

    async def use(self):
        p = self.dir / "lock"
        while True:
            try:
                os.close(os.open(p, os.O_CREAT | os.O_EXCL))
                break
            except FileExistsError:
                if time.time() - p.stat().st_mtime > self.stale:
                    p.unlink()
                else:
                    await asyncio.sleep(4)
        self.expect(time.time() >= self.until)
        self.until = time.time() + 25


class LockFileBug(LockFile):
    stale = 10


class Reload(App):
    def start(self):
        self.n = 0
        self.p = self.dir / "c.json"
        self.seen = None
        self.write()

    def write(self):
        t = self.dir / "t"
        t.write_text(json.dumps(self.n))
        t.replace(self.p)

    def stamp(self):
        return self.p.stat().st_mtime_ns

    def read(self):
        if self.stamp() != self.seen:
            self.seen = self.stamp()
            self.value = json.loads(self.p.read_text())
        return self.value

    async def use(self):
        await asyncio.sleep(2)
        self.n += 1
        self.write()
        self.expect(self.read() == self.n)


class ReloadSpaced(Reload):
    "Edits are two seconds apart, so whole seconds are enough."

    def start(self):
        super().start()
        self.lock = asyncio.Lock()

    def stamp(self):
        return int(os.path.getmtime(self.p))

    async def use(self):
        async with self.lock:
            await super().use()


class Heartbeat(App):
    def start(self):
        self.p = self.dir / "alive"
        self.p.touch()

    async def use(self):
        for _i in range(2):
            self.p.touch()
            self.expect(abs(time.time() - os.path.getmtime(self.p)) < 5)
            await asyncio.sleep(10)


class Snapshots(App):
    "Keeps snapshots for an hour, and backs them up."

    async def use(self):
        import shutil

        p = self.dir / f"s{self.begun}"
        p.write_text(repr(time.time()))
        shutil.copy2(p, str(p) + ".bak")
        await asyncio.sleep(2000)
        for e in list(os.scandir(self.dir)):
            age = time.time() - float(Path(e).read_text())
            if time.time() - e.stat().st_mtime > 3600:
                os.unlink(e)
                self.expect(age > 3590)
            else:
                self.expect(age < 3610)


class Logs(App):
    def start(self):
        self.h = logging.handlers.TimedRotatingFileHandler(self.dir / "a.log", when="H")
        self.log = logging.Logger("a")
        self.log.addHandler(self.h)

    def end(self):
        self.h.close()

    async def use(self):
        self.log.warning("%s", time.time())
        ts = [float(x) for x in (self.dir / "a.log").read_text().split()]
        self.expect(max(ts) - min(ts) < 3605)
        await asyncio.sleep(4000)


class OpenLog(App):
    "A watchdog looks at the age of a log that stays open."

    def start(self):
        self.f = open(self.dir / "log", "a")  # noqa: SIM115

    def end(self):
        self.f.close()

    async def use(self):
        self.f.write("x\n")
        self.f.flush()
        t = time.time()
        await asyncio.sleep(20)
        self.expect(os.fstat(self.f.fileno()).st_mtime > t - 1)
        self.expect(os.stat(self.f.name).st_mtime <= time.time() + 1)


class Worker(App):
    def start(self):
        self.q = queue.Queue()
        self.t = threading.Thread(target=self.work, daemon=True)
        self.t.start()

    def work(self):
        while (job := self.q.get()) is not None:
            job.append(time.time())

    def end(self):
        self.q.put(None)
        self.t.join()

    async def use(self):
        job, t = [], time.time()
        self.q.put(job)
        while not job:
            await asyncio.sleep(0.05)
        self.expect(job[0] >= t)


class Pool(App):
    def start(self):
        self.pool = ThreadPoolExecutor(2)

    def end(self):
        self.pool.shutdown()

    async def use(self):
        f = self.pool.submit(time.sleep, 0.01)
        while not f.done():
            await asyncio.sleep(0.1)


class Child(App):
    def start(self):
        self.ps = []

    def end(self):
        for p in self.ps:
            p.wait()

    async def use(self):
        p = subprocess.Popen(["cp", __file__, self.dir / "out"])
        self.ps.append(p)
        while p.poll() is None:
            await asyncio.sleep(0.1)
        self.expect(p.returncode == 0)


class ChildFile(App):
    async def use(self):
        await asyncio.sleep(100)
        t = time.time()
        subprocess.run(["cp", __file__, self.dir / "out"], check=True)
        self.expect(os.path.getmtime(self.dir / "out") > t - 2)


class IdleThread(Cache):
    "A cache beside a metrics thread that wakes now and then."

    def start(self):
        self.stop_ = threading.Event()
        self.t = threading.Thread(target=self.flush, daemon=True)
        self.t.start()

    def flush(self):
        while not self.stop_.wait(10):
            pass

    def end(self):
        self.stop_.set()
        self.t.join()


class IdleChild(Cache):
    "A cache beside a helper process that waits for input."

    def start(self):
        self.p = subprocess.Popen(["cat"], stdin=subprocess.PIPE)

    def end(self):
        self.p.communicate()


class Deadline(App):
    async def use(self):
        end = time.monotonic() + 30
        while time.monotonic() < end:
            await asyncio.sleep(0.05)


class Retry(App):
    async def use(self):
        t = datetime.now(UTC)
        self.expect(t.year >= 2026)
        for i in range(5):
            with suppress(TimeoutError):
                async with asyncio.timeout(2):
                    return await asyncio.sleep(random.uniform(0, 4))
            await asyncio.sleep(2**i + random.random())
        return None


class StuckBug(App):
    "A timeout leaves the busy flag set."

    busy = False

    async def use(self):
        while self.busy and time.time():
            await asyncio.sleep(0.5)
        self.busy = True
        with suppress(TimeoutError):
            await asyncio.wait_for(asyncio.sleep(random.uniform(0, 4)), 2)
            self.busy = False


class Tcp(App, spec="net.spec"):
    keep = 1e12

    def start(self):
        self.seen = {}
        self.done = set()
        self.network.listen("shop", 7000, self.serve)

    async def serve(self, r, w):
        while (k := await r.readline()).endswith(b"\n"):
            if time.time() - self.seen.get(k, -1e13) > self.keep:
                self.expect(k not in self.done)
                self.done.add(k)
                self.seen[k] = time.time()
            w.write(b"ok\n")

    async def use(self):
        k = b"%d\n" % self.begun
        while True:
            with suppress(OSError):
                r, w = await asyncio.open_connection("shop", 7000)
                with closing(w):
                    w.write(k)
                    if await r.readline():
                        return
            await asyncio.sleep(10)


class TcpBug(Tcp):
    keep = 5
