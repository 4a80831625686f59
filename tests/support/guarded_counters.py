"""Random counters that are right because of one guard: a lock, a transaction or a check.

As a program, it prints the outcomes for the seeds in its arguments.
"""

from __future__ import annotations

import asyncio
import ctypes
import fcntl
import json
import os
import random
import socket
import socketserver
import sqlite3
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager, nullcontext
from dataclasses import dataclass, replace
from pathlib import Path

import spectrace
from spectrace.testing import Driver, action

SPEC = "protocol counter\nvar n: 0..7 = 0\naction Add\n    n := (n + 1) % 8\n"
LOCKS = ("Lock", "RLock", "Semaphore", "flock")
GUARDS = {
    "file": LOCKS,
    "server": LOCKS,
    "sqlite": ("transaction", "check", "Lock"),
    "memory": LOCKS,
    "ctypes": LOCKS,
}
# The entry that names the cause if no thread can switch between a read and a write.
UNSCHEDULED = {"memory": "switch:lines", "ctypes": "switch:ctypes"}
ROUTES = ("direct", "thread", "pool", "own loop", "to_thread")
METRICS = threading.Lock()
LIBC = ctypes.CDLL(None)


@dataclass(frozen=True)
class Program:
    store: str
    guard: str | None
    route: str
    sleeps: bool = False

    @property
    def is_async(self) -> bool:
        return self.route in ("to_thread", "on the loop")


def draw_program(seed: int) -> Program:
    rng = random.Random(seed)
    store = list(GUARDS)[seed % len(GUARDS)]
    on_loop = store not in UNSCHEDULED and rng.random() < 0.5
    return Program(
        store, rng.choice(GUARDS[store]), "on the loop" if on_loop else rng.choice(ROUTES)
    )


class Cell(socketserver.StreamRequestHandler):
    def handle(self):
        self.server.value = self.rfile.readline().split()[1:] or self.server.value
        self.wfile.write(self.server.value[0])


@contextmanager
def serving():
    with socketserver.TCPServer(("127.0.0.1", 0), Cell) as server:
        thread = threading.Thread(target=server.serve_forever, args=[0.01])
        thread.start()
        try:
            yield server.server_address
        finally:
            server.shutdown()
            thread.join()


class Counter:
    def __init__(self, program: Program, file: Path, address) -> None:
        self.program, self.file, self.address = program, file, address
        self.lock = getattr(threading, str(program.guard), nullcontext)()
        if program.store == "sqlite":
            with self.connect() as db:
                db.executescript("drop table if exists t; create table t as select 0 as n")
        else:
            self.file.write_text("0")
            self.access(0)

    def connect(self):
        db = sqlite3.connect(self.file.with_suffix(".db"), timeout=600, isolation_level=None)
        db.execute("pragma synchronous = off")
        return closing(db)

    def access(self, value: int | None = None) -> int:
        """Writes the value, or else reads one."""
        data = b"" if value is None else b"%d" % (value % 8)
        match self.program.store:
            case "memory":
                self.data = data or self.data
                return int(self.data)
            case "file":
                with open(self.file, "r+b", buffering=0) as file:
                    return file.write(data) if data else int(file.read())
            case "ctypes":
                return access_natively(self.file, data)
            case "server":
                with socket.create_connection(self.address) as connection:
                    connection.sendall(b"CELL %s\n" % data)
                    return int(connection.recv(10))
        with self.connect() as db:
            return db.execute("select n from t").fetchone()[0]

    def add(self) -> None:
        with METRICS:
            pass
        with self.lock, ExitStack() as held:
            if self.program.guard == "flock":
                fcntl.flock(held.enter_context(open(f"{self.file}.lock", "w")), fcntl.LOCK_EX)
            if self.program.store == "sqlite":
                self.add_in_database(held.enter_context(self.connect()))
            else:
                self.access(self.access() + 1)

    def add_in_database(self, db) -> None:
        if self.program.guard == "transaction":
            db.execute("begin immediate")
        check = "n = :n" if self.program.guard == "check" else "true"
        while True:
            row = {"n": db.execute("select n from t").fetchall()[0][0]}
            if db.execute(f"update t set n = (:n + 1) % 8 where {check}", row).rowcount:
                return db.commit()


def access_natively(file: Path, data: bytes) -> int:
    descriptor, buffer = LIBC.open(bytes(file), os.O_RDWR), ctypes.create_string_buffer(data, 2)
    (LIBC.write if data else LIBC.read)(descriptor, buffer, 1)
    LIBC.close(descriptor)
    return int(buffer.value)


def make_driver(program: Program, folder: Path, address) -> type[Driver]:
    class Threads(Driver, spec=folder / "counter.spec"):
        def setup(self):
            self.counter = Counter(program, folder / "n", address)

        @action
        def Add(self):
            if program.sleeps:
                time.sleep(0.001)
            if program.route == "direct":
                self.counter.add()
            elif program.route == "own loop":
                asyncio.run(asyncio.to_thread(self.counter.add))
            elif program.route == "pool":
                with ThreadPoolExecutor(1) as pool:
                    pool.submit(self.counter.add).result()
            else:
                thread = threading.Thread(target=self.counter.add)
                thread.start()
                thread.join()

        def observe(self):
            return {"n": self.counter.access()}

    class Tasks(Threads):
        async def Add(self):
            await asyncio.sleep(0.001 if program.sleeps else 0)
            if program.route == "to_thread":
                await asyncio.to_thread(self.counter.add)
            else:
                self.counter.add()

    return Tasks if program.is_async else Threads


def drive_program(program: Program, folder: Path) -> tuple[str, list[str]]:
    """The verdict, and the entries of a pass."""
    (folder / "counter.spec").write_text(SPEC)
    # Without a guard, the search ends at the failure, if there can be one.
    schedules = 12 if program.guard or program.store in UNSCHEDULED else 120
    with serving() if program.store == "server" else nullcontext() as address:
        driver = make_driver(program, folder, address)
        options = {"depth": 1, "saved": False, "shrink": False, "step_timeout": 60}
        result = spectrace.drive(driver, threads=2, schedules=schedules, **options)
    entries = result.not_checked if result.verdict == "accept" else []
    return result.verdict, sorted(f"{x.kind}:{x.subject.partition(':')[0]}" for x in entries)


def list_outcomes(seeds: list[int], folder: Path) -> list[list]:
    programs = [draw_program(seed) for seed in seeds]
    programs += [replace(program, guard=None) for program in programs]
    return [[str(program), *drive_program(program, folder)] for program in programs]


if __name__ == "__main__":
    print(json.dumps(list_outcomes([int(word) for word in sys.argv[1:]], Path.cwd())))
