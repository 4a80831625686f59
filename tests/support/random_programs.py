"""Random concurrent programs, which judge the scheduler without using any of its code.

In a program, two callers read and write two cells. A cell is kept behind a lock, in a queue or in a
database. Each access takes a route, such as "in a pool, on a new event loop, in a task". A guard
may make the callers exclude each other. An outcome is what they read, with the cells at the end.

Three sets of outcomes must be nested: those of free runs, with ordinary threads and event loops;
those of `drive`; and the possible ones, which a plain enumeration of interleavings gives.
"""

from __future__ import annotations

import asyncio
import queue
import random
import sqlite3
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, nullcontext
from dataclasses import dataclass
from functools import partial
from itertools import permutations
from pathlib import Path
from typing import NamedTuple

import spectrace
from spectrace.testing import Driver, action

SPEC = """protocol program
var done: set[0..1] = {}
action Run(caller: 0..1)
    require caller not in done
    done += {caller}
"""
STORES = ("lock", "queue", "sqlite")
# For synchronous and for async code: the hops of a route, and whether async code follows each.
HOPS = {
    False: {"thread": False, "pool": False, "sleep": False, "new loop": True, "other loop": True},
    True: {"task": True, "timer": True, "callbacks": True, "wait_for": True, "to_thread": False},
}
GUARDS = {
    False: ("Lock", "RLock", "Semaphore", "Condition", "token", "polling", "transaction"),
    True: ("Lock", "Semaphore", "Condition"),
}
FREE_RUNS = 25
BATCH = 24  # schedules
LONG = 600  # seconds that never pass


class Access(NamedTuple):
    cell: int
    value: int | None
    """None for a read."""
    route: tuple[str, ...] = ()


@dataclass(frozen=True)
class Program:
    stores: tuple[str, ...]
    callers: tuple[tuple[Access, ...], ...]
    is_async: bool = False
    guard: str | None = None


def draw_program(seed: int, stores: tuple[str, ...] = STORES) -> Program:
    rng = random.Random(seed)
    is_async = rng.random() < 0.4
    values = iter(range(1, 10))

    def draw_access(writes: bool) -> Access:
        route, in_loop = [], is_async
        for _ in range(rng.choice((int(is_async), 1, 2))):
            route.append(rng.choice(list(HOPS[in_loop])))
            in_loop = HOPS[in_loop][route[-1]]
        return Access(int(rng.random() < 0.25), next(values) if writes else None, tuple(route))

    shapes = rng.choice(("rw", "wr", "ww", "wrw")), rng.choice(("rw", "wr", "rr"))
    callers = tuple(tuple(draw_access(kind == "w") for kind in shape) for shape in shapes)
    guard = rng.choice(GUARDS[is_async]) if rng.random() < 0.4 else None
    return Program(tuple(rng.choices(stores, k=2)), callers, is_async, guard)


def list_possible(program: Program) -> set[tuple]:
    turns = [caller for caller, accesses in enumerate(program.callers) for _ in accesses]
    outcomes = set()
    for order in (turns, turns[::-1]) if program.guard else set(permutations(turns)):
        cells, seen = [0, 0], ([], [])
        for caller in order:
            cell, value, _ = program.callers[caller][len(seen[caller])]
            cells[cell] = value or cells[cell]
            seen[caller].append(cells[cell])
        outcomes.add((*map(tuple, seen), tuple(cells)))
    return outcomes


class Execution:
    """One run of a program. `connections` has one for each caller, by the name of the store."""

    def __init__(self, program: Program, connections: dict, pause=lambda: None) -> None:
        self.program = program
        self.connections = connections
        self.pause = pause
        self.seen = {}
        self.cells = [0, 0]
        self.lock = threading.Lock()
        self.queue = queue.Queue()
        self.queue.put(self.cells)
        self.tokens = queue.SimpleQueue()
        self.tokens.put(None)
        library = asyncio if program.is_async else threading
        self.mutex = getattr(library, str(program.guard), library.Lock)()
        for store in connections.keys() & program.stores:
            connections[store][0].execute("update cells set value = 0")
        self.opened = ExitStack()
        self.pool = self.opened.enter_context(ThreadPoolExecutor(2))
        if any("other loop" in access.route for each in program.callers for access in each):
            self.loop = self.opened.enter_context(closing(asyncio.new_event_loop()))
            thread = threading.Thread(target=self.loop.run_forever, daemon=True)
            thread.start()
            self.opened.callback(thread.join)
            self.opened.callback(self.loop.call_soon_threadsafe, self.loop.stop)

    def read_outcome(self) -> tuple:
        return self.seen[0], self.seen[1], tuple(self.access(0, cell, None) for cell in (0, 1))

    def access(self, caller: int, cell: int, value: int | None) -> int:
        self.pause()
        store = self.program.stores[cell]
        if store in self.connections:
            execute = self.connections[store][caller].execute
            if value:
                execute(f"update cells set value = {value} where id = {cell}")
            return value or execute(f"select value from cells where id = {cell}").fetchall()[0][0]
        with self.lock if store == "lock" else borrowing(self.queue):
            self.cells[cell] = value or self.cells[cell]
            return self.cells[cell]

    def call(self, caller: int) -> None:
        self.pause()
        with self.guarding(caller):
            self.seen[caller] = tuple(
                self.follow(route, partial(self.access, caller, cell, value))
                for cell, value, route in self.program.callers[caller]
            )

    async def call_async(self, caller: int) -> None:
        seen = []
        async with self.mutex if self.program.guard else nullcontext():
            for cell, value, route in self.program.callers[caller]:
                work = partial(self.access, caller, cell, value)
                seen.append(await self.follow_async(route, work))
        self.seen[caller] = tuple(seen)

    def guarding(self, caller: int) -> ExitStack:
        held = ExitStack()
        match self.program.guard:
            case "token":
                held.enter_context(borrowing(self.tokens))
            case "polling":
                while not self.mutex.acquire(blocking=False):
                    time.sleep(0.001)
                held.callback(self.mutex.release)
            case "transaction":
                connection = self.connections["guard"][caller]
                connection.execute("begin")
                connection.execute("update cells set value = 0 where id = 2")
                held.callback(connection.execute, "commit")
            case str():
                held.enter_context(self.mutex)
        return held

    def follow(self, route: tuple[str, ...], work) -> int:
        if not route:
            return work()
        rest = partial(self.follow_async if HOPS[False][route[0]] else self.follow, route[1:], work)
        match route[0]:
            case "thread":
                results = []
                thread = threading.Thread(target=lambda: results.append(rest()))
                thread.start()
                thread.join()
                return results[0]
            case "pool" if "pool" not in route[1:]:  # else both workers could wait for a third
                return self.pool.submit(rest).result(LONG)
            case "new loop":
                return asyncio.run(rest())
            case "other loop":
                return asyncio.run_coroutine_threadsafe(rest(), self.loop).result()
        before = time.monotonic()
        time.sleep(0.001)
        assert time.monotonic() > before
        return rest()

    async def follow_async(self, route: tuple[str, ...], work) -> int:
        if not route:
            return work()
        rest = partial(self.follow_async if HOPS[True][route[0]] else self.follow, route[1:], work)
        match route[0]:
            case "to_thread":
                return await asyncio.to_thread(rest)
            case "task":
                return await asyncio.create_task(rest())
            case "wait_for":
                await asyncio.sleep(0)
                return await asyncio.wait_for(rest(), LONG)
            case "callbacks":
                order, task = [], asyncio.create_task(rest())
                task.add_done_callback(lambda _: order.append(1))
                task.add_done_callback(lambda _: order.append(2))
                await task
                assert order == [1, 2]
                return task.result()
        await asyncio.sleep(0.001)
        return await rest()


@contextmanager
def borrowing(items):
    item = items.get()
    yield
    items.put(item)


def run_freely(program: Program, connections: dict, rng: random.Random) -> tuple:
    execution = Execution(program, connections, lambda: time.sleep(rng.choice((0, 0.0003, 0.002))))

    async def call_later(caller: int) -> None:
        for _ in range(rng.randrange(5)):
            await asyncio.sleep(rng.choice((0, 0, 0.001)))
        await execution.call_async(caller)

    async def call_both() -> None:
        await asyncio.gather(call_later(0), call_later(1))

    with execution.opened, ThreadPoolExecutor(2) as callers:
        if program.is_async:
            asyncio.run(call_both())
        else:
            list(callers.map(execution.call, (0, 1)))
        return execution.read_outcome()


def make_driver(program: Program, connections: dict, spec: Path, reached: set) -> type[Driver]:
    class Threads(Driver, spec=spec):
        checks_itself = True
        preconditions = ("Run",)

        def setup(self):
            self.execution = Execution(program, connections)

        @action
        def Run(self, caller):
            self.execution.call(caller)

        def observe(self):
            if len(self.execution.seen) == 2:
                reached.add(self.execution.read_outcome())
            return {"done": set(self.execution.seen)}

        def teardown(self):
            self.execution.opened.close()

    class Tasks(Threads):
        async def Run(self, caller):
            await self.execution.call_async(caller)

    return Tasks if program.is_async else Threads


@contextmanager
def connecting(folder: Path, **servers):
    """Two connections for each store in a database. `servers` has functions that connect."""

    def open_file(name: str) -> sqlite3.Connection:
        connection = sqlite3.connect(
            folder / name, timeout=LONG, isolation_level=None, check_same_thread=False
        )
        connection.executescript("pragma synchronous = off; pragma journal_mode = wal")
        return connection

    with ExitStack() as stack:
        connections = {}
        files = {name: partial(open_file, name) for name in ("sqlite", "guard")}
        for name, connect in (files | servers).items():
            first, _ = connections[name] = [stack.enter_context(closing(connect())) for _ in (0, 1)]
            first.execute("drop table if exists cells")
            first.execute("create table cells (id int, value int)")
            first.execute("insert into cells values (0, 0), (1, 0), (2, 0)")
        yield connections


def judge_program(program: Program, folder: Path, batches: int = 400, **servers) -> None:
    """Tries batches of schedules until they have reached the outcomes of the free runs."""
    spec = folder / "program.spec"
    spec.write_text(SPEC)
    possible, reached = list_possible(program), set()
    with connecting(folder, **servers) as connections:
        rng = random.Random(0)
        free = {run_freely(program, connections, rng) for _ in range(FREE_RUNS)}
        assert free <= possible, f"the enumeration is wrong for {program}"
        driver = make_driver(program, connections, spec, reached)
        for seed in range(batches):
            result = spectrace.drive(
                driver, threads=2, schedules=BATCH, seed=seed, saved=False, shrink=False
            )
            assert result.verdict == "accept", f"not accepted: {program}\n{result}"
            assert reached <= possible, f"impossible: {reached - possible} in {program}"
            if free <= reached:
                return
    raise AssertionError(f"never reached: {free - reached} in {program}")
