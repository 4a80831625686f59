"""Cancellation and timeouts in `spectrace.race`, and what its reports show of them."""

import asyncio
import logging
import runpy
import socket
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from types import SimpleNamespace

import pytest
from called import REPO
from code_blocks import write_files

import spectrace
from spectrace.races.async_calls import _DriverLoop
from spectrace.races.specless.runner import RaceRunner
from spectrace.testing import DriverError

pytestmark = pytest.mark.slow
race = partial(spectrace.race, saved=False, schedules=60)


def list_subjects(result):
    return [entry.subject for entry in result.not_checked]


class Turnstile:
    """It hands its permit to a waiter, which loses it if it is cancelled just then."""

    def __init__(self):
        self.is_free, self.queue = True, []

    async def visit(self):
        if not self.is_free:
            self.queue.append(turn := asyncio.Future())
            await self.wait(turn)
        self.is_free = False
        try:
            await asyncio.sleep(0.2)
        finally:
            self.leave()

    async def wait(self, turn):
        await turn

    def leave(self):
        waiting = [turn for turn in self.queue if not turn.done()]
        self.is_free = not waiting
        if waiting:
            waiting[0].set_result(None)


class SafeTurnstile(Turnstile):
    async def wait(self, turn):
        try:
            await turn
        except asyncio.CancelledError:
            if not turn.cancelled():
                self.leave()
            raise


def race_visits(kind, call=Turnstile.visit, **options):
    return race(kind, Turnstile.visit, call, invariant=lambda x: x.is_free, **options)


def test_a_cancellation_just_after_the_wake_up_is_found_and_replayed(tmp_path):
    assert race_visits(Turnstile, saved=tmp_path).verdict == "accept"
    first, second = (race_visits(Turnstile, cancel=[Turnstile.visit], saved=tmp_path) for _ in "12")
    assert (first.found_by, second.found_by, second.schedules) == ("schedules", "saved", 1)
    assert any("await turn  (is cancelled)" in entry.text for entry in second.lanes)
    assert race_visits(SafeTurnstile, cancel=[Turnstile.visit], strict=True).exit == 0


@pytest.mark.verdict
def test_random_schedules_cancel_too(monkeypatch):
    monkeypatch.setattr(RaceRunner, "_play_new", lambda self: self._play_random(500))
    assert race_visits(Turnstile, cancel=[Turnstile.visit]).verdict == "reject"


@pytest.mark.parametrize(("undoes", "verdict"), [(False, "reject"), (True, "accept")])
def test_a_cancelled_call_has_its_whole_effect_or_none(undoes, verdict):
    async def move(sums):
        sums[0] -= 1
        try:
            await asyncio.sleep(0)
        except asyncio.CancelledError:
            sums[0] += undoes
            raise
        sums[1] += 1
        await asyncio.sleep(0)
        return sums[1] > 0

    assert race(lambda: [2, 0], move, move, cancel=[move], observe=tuple).verdict == verdict


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("guard", "verdict"), [(lambda x: x, "reject"), (asyncio.shield, "accept")]
)
def test_a_cancellation_must_not_spread_to_another_call(guard, verdict):
    async def load(cache):
        cache[:] = cache or [asyncio.create_task(asyncio.sleep(0.1, "value"))]
        return await guard(cache[0])

    assert race(list, load, lambda x: load(x), cancel=[load]).verdict == verdict


def test_a_complete_search_with_cancellations_ends_early():
    async def add(items):
        await asyncio.sleep(0)
        items.append(1)

    result = race(list, add, lambda x: add(x), cancel=[add], observe=len)
    assert result.exhaustive and not result.random_schedules


def test_a_cancel_that_cannot_work_is_refused_or_listed():
    with pytest.raises(DriverError, match="some of the calls"):
        race(list, len, len, cancel=[lambda x: len(x)])
    assert "cancel" in list_subjects(race(list, len, lambda x: x.append(1), cancel=[len]))


@pytest.mark.verdict
@pytest.mark.parametrize(("seconds", "patience"), [(0.3, 1), (30, 1), (30, 60)])
def test_a_timeout_of_a_task_fires_or_is_listed(seconds, patience):
    async def hurry(turnstile):
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await turnstile.visit()

    result = race_visits(Turnstile, hurry, patience=patience)
    if seconds < patience:
        assert any("await turn  (times out)" in entry.text for entry in result.lanes)
    else:
        assert (list_subjects(result), result.exhaustive) == (["timeout"], False)


@pytest.mark.parametrize("seconds", [0.5, 30])
def test_a_timeout_of_a_thread_fires_or_is_listed(seconds):
    def add(shared):
        if shared.lock.acquire(timeout=seconds):
            shared.count += 1
            shared.lock.release()

    setup = lambda: SimpleNamespace(lock=threading.Lock(), count=0)  # noqa: E731
    result = race(setup, add, add, observe=lambda x: x.count)
    assert ("timeout" in list_subjects(result)) == (seconds > 1) == (result.verdict == "accept")
    assert any("times out" in entry.text for entry in result.lanes) == (seconds < 1)


async def wait_in_a_helper_thread(_):
    done = threading.Event()
    helper = threading.Thread(target=lambda: done.wait(9))
    helper.start()
    await asyncio.sleep(0.1)
    done.set()


async def wait_in_a_worker(jobs):
    await jobs.put(0.1)
    await jobs.join()


async def wait_for_a_socket(_):
    left, right = socket.socketpair()
    with left, right:
        left.settimeout(9)
        asyncio.get_running_loop().call_later(0.1, right.send, b"x")
        await asyncio.to_thread(left.recv, 1)


async def wait_under_a_plain_timer(_):
    timer = asyncio.get_running_loop().call_later(9, print)
    await asyncio.sleep(0.1)
    timer.cancel()


async def wait_twice_in_one_line(_):
    for seconds in 0.05, 0.6:
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await asyncio.sleep(0.1)


@pytest.mark.verdict
@pytest.mark.parametrize("call", [x for name, x in vars().items() if name.startswith("wait_")])
def test_any_kind_of_timeout_is_listed(call):
    async def work(jobs):
        seconds = await jobs.get()
        await asyncio.wait_for(asyncio.sleep(seconds), 9)
        jobs.task_done()

    async def setup():
        jobs = asyncio.Queue()
        jobs.worker = asyncio.create_task(work(jobs))
        return jobs

    result = race(setup, call, lambda _: asyncio.sleep(0), schedules=20)
    assert "timeout" in list_subjects(result) and not result.exhaustive, result


@pytest.mark.parametrize(("delay", "count"), [(0, 3), (0.1, 2)])
def test_no_two_schedules_run_the_same_steps_in_the_same_turns(monkeypatch, delay, count):
    history, histories = [], set()

    def run_once(loop):
        asyncio.SelectorEventLoop._run_once(loop)
        history.append("turn")

    def setup():
        history.clear()
        return asyncio.Lock()

    async def work(name, lock):
        history.append(name)
        async with lock:
            history.append(name)
            await asyncio.sleep(delay)
            history.append(name)

    monkeypatch.setattr(_DriverLoop, "_run_once", run_once)
    calls = [partial(work, name) for name in range(count)]
    record = lambda _: not histories.add(tuple(history))  # noqa: E731
    result = race(setup, *calls, invariant=record, strict=True, schedules=500)
    assert result.exit == 0 and result.exhaustive
    assert len(histories) >= result.schedules


def test_the_example_of_the_guide(tmp_path):
    write_files(REPO / "docs" / "how-to" / "drive-threads.md", tmp_path, applies_diffs=False)
    results = []
    fixture = SimpleNamespace(race=lambda *args, **options: results.append(race(*args, **options)))
    runpy.run_path(str(tmp_path / "test_pool.py"))["test_pool"](fixture)
    assert any("health check" in x.text and "(is cancelled)" in x.text for x in results[0].lanes)


def test_a_deadlock_shows_the_stack_of_each_thread():
    def descend(depth, function):
        return [descend(depth - 1, function) for _ in "1"] if depth else function()

    def take(lock):
        with lock:
            pass

    def delegate(lock):
        with lock, ThreadPoolExecutor(1) as pool:
            descend(9, pool.submit(descend, 9, partial(take, lock)).result)

    text = str(race(threading.Lock, delegate, delegate, invariant=bool))
    assert all(f"{x} waits at\n" in text for x in ("thread 1", "thread 2", "background 1")), text


def test_only_the_schedule_that_is_shown_logs(capsys, caplog, monkeypatch):
    logger = logging.getLogger("turnstile")
    monkeypatch.setattr(logger, "handlers", [logging.StreamHandler(sys.stderr)])

    class Logging(Turnstile):
        def leave(self):
            logger.warning("leaves")
            assert "leaves" in caplog.text
            super().leave()

    assert race_visits(Logging).verdict == "accept"
    assert (capsys.readouterr().err, caplog.text) == ("", "")
    assert race_visits(Logging, cancel=[Turnstile.visit]).verdict == "reject"
    assert (capsys.readouterr().err, caplog.text.count("leaves")) == ("leaves\n", 1)


@pytest.mark.verdict
@pytest.mark.parametrize("after", ["raise", "return", "retry", "clean up"])
def test_a_swallowed_cancellation_is_listed(after):
    async def poll(_):
        try:
            await asyncio.sleep(0.1)
        except asyncio.CancelledError:
            if after in ("retry", "clean up"):
                await asyncio.sleep(0.1)
            if after in ("raise", "clean up"):
                raise

    async def rest(_):
        await asyncio.sleep(0)

    result = race(list, poll, rest, cancel=[poll], invariant=lambda _: True, strict=True)
    assert result.verdict == "accept"
    assert list_subjects(result) == ["cancel:poll"] * (after == "retry")


def test_wait_for_swallows_no_cancellation():
    async def wait(event):
        await asyncio.wait_for(event.wait(), 100)
        await asyncio.sleep(0)

    async def wake(event):
        event.set()

    result = race(asyncio.Event, wait, wake, cancel=[wait], invariant=bool, schedules=200)
    assert "cancel:wait" not in list_subjects(result)


def test_a_cancellation_that_is_swallowed_around_wait_for_is_not_intended():
    async def wait(_):
        try:
            await asyncio.wait_for(asyncio.get_running_loop().create_future(), 1)
        except asyncio.CancelledError, TimeoutError:
            await asyncio.sleep(0)

    async def rest(_):
        await asyncio.sleep(0)

    result = race(list, wait, rest, cancel=[wait], invariant=lambda _: True)
    assert [x.is_excused for x in result.not_checked if x.subject == "cancel:wait"] == [False]


def test_trio_is_refused():
    trio = {"__name__": "trio._core"}
    exec("import types\n@types.coroutine\ndef checkpoint():\n    yield 'to trio'", trio)

    async def pause(_):
        await trio["checkpoint"]()

    with pytest.raises(DriverError, match="trio is not supported"):
        race(list, pause, pause, observe=len)
