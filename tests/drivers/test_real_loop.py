"""Whatever random async programs do on asyncio's own loop is possible when the code leads.

The real runs have loopback sockets and a seeded clock, so that no result depends on the machine.
"""

import asyncio
import random
import selectors
import time
from contextlib import suppress
from select import select
from time import monotonic
from unittest import mock

import pytest
from every_walk import play_all
from tiers import chunks

from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
SPEC = """protocol programs
network tcp
var begun: bool = false
action Begin
    require not begun
"""
SECONDS = (1, 2.3, 5.9)
CLOCKS = {
    "imported": lambda: monotonic(),
    "date": lambda: time.time(),
    "loop": lambda: asyncio.get_running_loop().time(),
}
OPERATIONS = ["ask"] * 4 + ["sleep", "lease", "later"]


def poll(sock):
    return bool(select([sock], [], [], 0)[0])


class Connection(asyncio.Protocol):
    def __init__(self, note):
        self.note, self.reply = note, None

    def connection_made(self, transport):
        self.transport = transport
        asyncio.get_running_loop().call_soon(self.note, "greeted")

    def data_received(self, data):
        self.note("late" if self.reply.cancelled() else "reply")
        if not self.reply.done():
            self.reply.set_result(None)

    def connection_lost(self, error):
        self.note("lost")

    def is_idle(self):
        if self.transport.is_closing():
            return False
        return not poll(self.transport.get_extra_info("socket"))


class Program:
    """Tasks that share a pool of one connection. The server closes after some replies."""

    def __init__(self, seed):
        rng = random.Random(seed)
        lengths = rng.choice([[2], [3], [1, 1], [2, 1], [1, 1, 1]])
        self.scripts = [[self.draw(rng) for _ in range(length)] for length in lengths]
        self.replies = rng.choice([1, 9])
        self.log, self.served, self.pool, self.opened = [], [], [], []
        self.free = asyncio.Lock()

    def draw(self, rng):
        return rng.choice(OPERATIONS), rng.choice(SECONDS), rng.choice(list(CLOCKS))

    async def listen(self):
        self.server = await asyncio.start_server(self.serve, "127.0.0.1", 0)

    async def serve(self, reader, writer):
        self.opened.append(writer.transport)
        with suppress(ConnectionError):
            for _ in range(self.replies):
                self.served.append(await reader.readline())
                writer.write(self.served[-1])
        writer.close()

    async def run(self):
        await asyncio.gather(*(self.follow(n, script) for n, script in enumerate(self.scripts)))

    async def follow(self, number, script):
        for operation, seconds, clock in script:
            result = await getattr(self, operation)(seconds, CLOCKS[clock])
            self.log.append((number, operation, result))

    async def sleep(self, seconds, clock):
        await asyncio.sleep(seconds)

    async def lease(self, seconds, clock):
        end = clock() + 2.3
        await asyncio.sleep(seconds)
        return clock() > end

    async def later(self, seconds, clock):
        asyncio.get_running_loop().call_later(seconds, self.log.append, "timer")

    async def ask(self, seconds, clock):
        loop = asyncio.get_running_loop()
        async with self.free:
            if not (self.pool and self.pool[-1].is_idle()):
                address = self.server.sockets[0].getsockname()
                made = await loop.create_connection(lambda: Connection(self.log.append), *address)
                self.opened.append(made[0])
                self.pool.append(made[1])
                self.log.append("connected")
            connection = self.pool[-1]
            connection.reply = loop.create_future()
            connection.transport.write(b"?\n")
            with suppress(TimeoutError):
                async with asyncio.timeout(seconds):
                    await connection.reply
                    return "answered"
            self.pool.clear()
            return "timeout"


class SlowNetwork(selectors.SelectSelector):
    """Holds back input at random. Time passes only while the loop waits."""

    def __init__(self, rng):
        super().__init__()
        self.rng, self.now = rng, 50.0
        self.turns = None  # until the next timer is due, if the clock is just before it
        self.is_over = False
        self.seen = set()  # the descriptors whose input can no longer be held back

    def poll(self, sock):
        if self.rng.random() < 0.5 and select([sock], [], [], 0)[0]:
            self.seen.add(sock.fileno())
        return sock.fileno() in self.seen

    def read_clock(self):
        self.now += 1e-8
        return self.now

    def select(self, timeout=None):
        rng, ready = self.rng, super().select(0)
        if timeout is None:
            self.is_over = not ready
            self.seen.clear()
            return ready
        passed = [x for x in ready if x[0].fd in self.seen or rng.random() < 0.6]
        self.seen.clear()
        if timeout and (self.turns is not None or not passed):
            self.now += timeout + 2e-5
            self.turns = None
        elif timeout and rng.random() < 0.5:
            self.now += timeout - 2e-5
            self.turns = rng.randrange(3)
        elif self.turns is not None:
            self.turns -= 1
            if self.turns < 0:
                self.now, self.turns = self.now + 4e-5, None
        return passed


def see_on_loopback(seed, rng):
    network = SlowNetwork(rng)
    loop, program = asyncio.SelectorEventLoop(network), Program(seed)
    select_once = network.select

    def stop_at_end(timeout):
        events = select_once(timeout)
        if network.is_over:
            loop.stop()
        return events

    with (
        mock.patch.multiple(time, monotonic=network.read_clock, time=network.read_clock),
        mock.patch.dict(globals(), monotonic=network.read_clock, poll=network.poll),
    ):
        loop.run_until_complete(program.listen())
        with mock.patch.object(network, "select", stop_at_end):
            task = loop.create_task(program.run())
            loop.run_forever()
        task.result()
        seen = tuple(program.log)
        program.server.close()
        for transport in program.opened:
            transport.abort()
        while tasks := asyncio.all_tasks(loop):
            loop.run_until_complete(asyncio.wait(tasks))
        loop.run_until_complete(asyncio.sleep(0))
    loop.close()
    return seen


def find_in_memory(seed, wanted, spec):
    """Returns those of the wanted logs that no behaviour has."""
    missing, visited, current = set(wanted), set(), []

    class Running(Driver):
        begun = False

        async def setup(self):
            self.program = Program(seed)
            current[:] = self, asyncio.get_running_loop()
            await self.program.listen()

        @action
        async def Begin(self):
            self.begun = True
            await self.program.run()

        def observe(self):
            return {"begun": self.begun}

    def goes_on(steps):
        driver, loop = current
        missing.discard(log := tuple(driver.program.log))
        # It leaves out the walks that seem to repeat a state, which can only lose logs.
        pending = driver._session.mailbox.pending.values()
        ready = [getattr(x.function, "__qualname__", "") for x in loop.callbacks]
        timers = sorted(round(x.due - loop.now, 4) for x in loop.timers if not x.cancelled())
        transit = [(x.name, str(x.receiver), x.end.connection.number) for x in pending]
        overlaps = bool(steps) and "overlap" in steps[-1]
        served = len(driver.program.served), len(driver.program.opened)
        state = repr(
            (log, driver.begun, served, ready, len(loop.polled), timers, transit, overlaps)
        )
        is_new = state not in visited
        visited.add(state)
        return is_new and "time passes" not in steps and any(x[: len(log)] == log for x in missing)

    with mock.patch("spectrace.drivers.aio.clock.HEAD_START", 1000):  # real time never counts
        play_all(Running, spec, goes_on, overlaps=True)
    return missing


def compare(seeds, runs, folder):
    (spec := folder / "programs.spec").write_text(SPEC)
    kinds = set()
    for seed in seeds:
        rng = random.Random(seed)
        wanted = {see_on_loopback(seed, rng) for _ in range(runs)}
        assert not find_in_memory(seed, wanted, spec), (seed, Program(seed).scripts)
        kinds |= {x if isinstance(x, str) else x[2] for log in wanted for x in log}
    return kinds


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(20))
def test_a_real_loop_shows_nothing_that_the_walks_lack(chunk, tmp_path):
    kinds = compare(range(chunk * 12, chunk * 12 + 12), 12, tmp_path)
    assert kinds >= {"answered", "timeout", "late", "greeted"}


def test_one_small_program(tmp_path):
    assert compare([1], 2, tmp_path)
