"""Async code under a spec: lost wake-ups, races, crashes, hangs, and async tests."""

from __future__ import annotations

import asyncio
import threading
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.testing import Driver, action, on

MUTEX = """\
protocol mutex
sort Task
var waiting: set[Task] = {}
var holder: Task? = none
action Ask(t: Task)
    require t not in waiting and holder != t
    waiting += {t}
fair action Enter(t: Task)
    require t in waiting and holder == none
    waiting -= {t}
    holder := t
action Leave(t: Task)
    require holder == t
    holder := none
action Cancel(t: Task)
    require t in waiting
    waiting -= {t}
instance three: Task = 3
"""

SAVER = """\
protocol saver
network bag
message Put
single process Client
    var done: bool = false
    action Send
        require not done
        done := true
        send Put
single process Server
    durable saved: 0..2 = 0
    var writing: 0..2 = 0
    on Put
        writing += 1
    action Written
        require writing > 0
        writing -= 1
        saved += 1
instance faulty: fault crash(Server) <= 1, fault loss <= 1, fault duplication <= 1
"""
UNTIL_FOUND = {"steps": 20_000, "shrink": False}


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("specs")
    (folder / "mutex.spec").write_text(MUTEX)
    (folder / "saver.spec").write_text(SAVER)
    return folder


def drive(driver: type[Driver], spec: Path, members: dict[str, Any], **options: Any) -> Any:
    variant = type(driver.__name__, (driver,), members, spec=spec)
    return spectrace.drive(variant, saved=False, **{"steps": 500, **options})


class HandOverLock:
    """Wakes one waiter, and does not pass the turn on if that one is cancelled before it runs."""

    def __init__(self) -> None:
        self.locked = False
        self.waiters = []

    async def __aenter__(self) -> None:
        while self.locked:
            self.waiters.append(asyncio.get_running_loop().create_future())
            await self.waiters[-1]
        self.locked = True

    async def __aexit__(self, *error: object) -> None:
        self.locked = False
        self.waiters = [waiter for waiter in self.waiters if not waiter.done()]
        if self.waiters:
            self.waiters.pop(0).set_result(None)


class Mutex(Driver):
    outputs = ("Enter",)
    make_lock = asyncio.Lock
    has_heartbeat = False

    async def setup(self) -> None:
        await asyncio.sleep(60)
        self.lock = self.make_lock()
        self.work = self.gated("finish")
        if self.has_heartbeat:
            self.spawn(self.beat())

    async def beat(self) -> None:
        while True:
            await asyncio.sleep(1)

    @action
    async def Ask(self, t: str) -> None:
        async with self.lock:
            self.did("Enter", t)
            await self.work.finish(t)

    @action
    def Leave(self, t: str) -> None:
        self.release("finish", t)

    @action
    def Cancel(self, t: str) -> None:
        self.cancel("Ask", t)


@pytest.mark.parametrize("settle", [True, False])
def test_the_lock_of_asyncio_is_accepted(folder: Path, settle: bool) -> None:
    result = drive(Mutex, folder / "mutex.spec", {"settle": settle, "has_heartbeat": True})
    assert result.verdict == "accept" and not result.never_taken, result


@pytest.mark.slow
def test_only_single_turns_show_a_race_of_cancellation(folder: Path) -> None:
    members = {"make_lock": HandOverLock}
    assert drive(Mutex, folder / "mutex.spec", members).verdict == "accept"
    result = drive(Mutex, folder / "mutex.spec", members | {"settle": False}, **UNTIL_FOUND)
    assert "a wake-up is lost" in result.failure.text


@pytest.mark.slow
def test_a_timer_does_not_hide_a_lost_wake_up(folder: Path) -> None:
    members = {"make_lock": HandOverLock, "settle": False, "has_heartbeat": True}
    result = drive(Mutex, folder / "mutex.spec", members, **UNTIL_FOUND)
    assert "a wake-up is lost" in result.failure.text


class Saver(Driver):
    def setup(self) -> None:
        self.disk = []
        self.store = self.gated("append", wraps=self.disk)

    @action
    def Send(self) -> None:
        self.network.send("Server", {"type": "Put"})

    @on("Put")
    async def put(self) -> None:
        try:
            await self.store.append("entry")
        except asyncio.CancelledError:
            self.disk.append("entry")  # an orderly shutdown flushes
            raise

    @action
    def Written(self) -> None:
        self.release("append")

    def crash(self, process: str) -> None:
        self.kill(process)

    async def observe(self) -> dict[str, int]:
        await asyncio.sleep(0)
        return {"saved": len(self.disk), "writing": len(self.held("append"))}


def test_crashes_loss_and_duplication_in_an_async_test(folder: Path) -> None:
    async def test() -> Any:
        return drive(Saver, folder / "saver.spec", {})

    result = asyncio.run(test())
    assert result.verdict == "accept" and result.transitions_taken == result.transitions, result


@pytest.mark.slow
def test_a_cancellation_is_no_crash(folder: Path) -> None:
    def crash(self: Saver, process: str) -> None:
        if self.held("append"):
            self.cancel("put")

    result = drive(Saver, folder / "saver.spec", {"crash": crash})
    assert result.inputs == ["Client: Send", "Server receives Put", "Server crashes and restarts"]


@pytest.mark.slow
def test_an_error_in_a_task_shows_its_traceback(folder: Path) -> None:
    def fail(self: Saver) -> None:
        self.release("append", error=OSError("disk full"))

    result = drive(Saver, folder / "saver.spec", {"Written": fail})
    assert result.failure.text == "the code raises OSError: disk full"
    assert 'await self.store.append("entry")' in result.failure.traceback


@pytest.mark.slow
def test_a_hang_is_shrunk_and_located(folder: Path) -> None:
    def hang(self: Saver) -> None:
        threading.Event().wait()

    result = drive(Saver, folder / "saver.spec", {"Written": hang}, step_timeout=1)
    assert "the code hangs" in result.failure.text and len(result.inputs) == 3
    assert "threading.Event().wait()" in result.failure.traceback
