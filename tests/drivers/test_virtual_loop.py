"""The event loop of drivers, its gates, its clock and its watchdog, without a spec."""

from __future__ import annotations

import asyncio
import gc
import random
import selectors
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime

import pytest

from spectrace.drivers.aio import runtime as runtime_module
from spectrace.drivers.aio.controls import AsyncControls
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.errors import DriverError, Mismatch


@pytest.fixture
def code() -> AsyncControls:
    return AsyncControls()


@pytest.fixture
def runtime(code: AsyncControls) -> Iterator[Runtime]:
    with Runtime(None) as runtime, runtime.behaviour(code):
        yield runtime


class SkippingLoop(asyncio.SelectorEventLoop):
    """asyncio's own loop, which moves its clock instead of sleeping."""

    now = 0.0

    def __init__(self) -> None:
        loop = self

        class Selector(selectors.DefaultSelector):
            def select(self, timeout=None):
                loop.now += timeout
                return []

        super().__init__(Selector())

    def time(self) -> float:
        return self.now


async def random_program(seed: int) -> list[tuple[object, ...]]:
    """Tasks that sleep, lock, queue, time out and cancel each other. Returns what happened."""
    rng = random.Random(seed)
    loop = asyncio.get_running_loop()
    log = []
    lock = asyncio.Lock()
    queue = asyncio.Queue(1)

    async def work(name: int) -> None:
        for _ in range(8):
            kind = rng.randrange(6)
            try:
                async with asyncio.timeout(rng.randint(1, 5)):
                    if kind == 0:
                        await asyncio.sleep(rng.randrange(4))
                    elif kind == 1:
                        async with lock:
                            await asyncio.sleep(rng.randrange(3))
                    elif kind == 2:
                        await queue.put(name)
                    elif kind == 3:
                        log.append(("got", await queue.get()))
                    elif kind == 4:
                        loop.call_later(rng.randrange(2), log.append, ("callback", name))
                    else:
                        rng.choice(tasks).cancel()
                        await asyncio.sleep(0)
            except (TimeoutError, asyncio.CancelledError) as error:
                log.append((type(error), name))
            log.append((name, kind, loop.time()))

    tasks = [asyncio.create_task(work(name)) for name in range(4)]
    await asyncio.wait(tasks)
    await asyncio.sleep(10)
    return log


@pytest.mark.verdict
@pytest.mark.slow
def test_random_programs_run_as_on_the_standard_loop(code: AsyncControls) -> None:
    for seed in range(60):
        with asyncio.Runner(loop_factory=SkippingLoop) as runner:
            expected = runner.run(random_program(seed))
        with Runtime(None) as runtime, runtime.behaviour(code):
            assert runtime.evaluate(random_program, seed) == expected, seed


def test_a_gate_holds_calls_until_they_are_released(code: AsyncControls, runtime: Runtime) -> None:
    store = code.gated("load")
    results = []

    async def load(worker: str, key: int) -> None:
        try:
            results.append((worker, key, await store.load(worker, key=key)))
        except OSError:
            results.append((worker, key, "failed"))

    for arguments in [("a", 1), ("b", 2), ("b", 3)]:
        runtime.step(load, *arguments)
    assert [str(call) for call in code.held("load", "b")] == [
        "load('b', key=2)",
        "load('b', key=3)",
    ]
    runtime.step(lambda: code.release("load", "b", result=7))
    runtime.step(lambda: code.release("load", "b", 3, error=OSError))
    assert results == [("b", 2, 7), ("b", 3, "failed")]
    with pytest.raises(Mismatch, match=r"not wait in load\('b'\); it waits in load\('a', key=1\)"):
        code.release("load", "b")
    with pytest.raises(DriverError, match="no coroutine `lod` is gated"):
        code.release("lod")
    runtime.step(code.cancel, "load", "a")
    assert code.held("load") == []
    with pytest.raises(Mismatch, match="no task"):
        code.cancel("load", "a")


def test_a_gate_runs_the_wrapped_method_after_its_release(
    code: AsyncControls, runtime: Runtime
) -> None:
    queue = code.gated("put", wraps=asyncio.Queue())
    runtime.step(queue.put, 5)
    assert queue.qsize() == 0
    runtime.step(code.release, "put")
    assert queue.get_nowait() == 5


def test_time_passes_only_when_a_step_says_so(code: AsyncControls, runtime: Runtime) -> None:
    events = []

    async def wait() -> None:
        with suppress(TimeoutError):
            await asyncio.wait_for(asyncio.Event().wait(), 0.3)
        events.append(round(code.now(), 6))

    runtime.step(wait)
    runtime.step(code.advance, 0.1)
    assert events == [] and runtime.at_rest and not runtime.idle
    runtime.step(code.advance, 0.2)
    assert events == [0.3] and runtime.idle
    runtime.step(wait)
    runtime.step(asyncio.sleep, 86400)
    assert events == [0.3, 0.6] and code.now() == pytest.approx(86400.3)
    with pytest.raises(Mismatch, match="has set none"):
        code.advance()


def test_single_turns(code: AsyncControls, runtime: Runtime) -> None:
    code.settle = False
    counts = []

    async def count() -> None:
        for number in range(3):
            counts.append(number)
            await asyncio.sleep(0)

    runtime.step(count)
    assert counts == [0]
    runtime.step(count)
    assert counts == [0, 0]
    runtime.turn()
    assert counts == [0, 0, 1, 1]
    runtime.step(code.tick, 2)
    assert counts == [0, 0, 1, 1, 2, 2] and runtime.idle


async def fail() -> None:
    await asyncio.sleep(0)
    raise KeyError("lost")


def test_an_error_in_the_background_is_raised(code: AsyncControls, runtime: Runtime) -> None:
    kept = []
    loop = asyncio.get_running_loop()
    loop.set_exception_handler(lambda loop, context: None)
    with pytest.raises(KeyError):
        runtime.step(lambda: kept.append(asyncio.create_task(fail())))
    with pytest.raises(ZeroDivisionError):
        runtime.step(loop.call_soon, divmod, 1, 0)
    code.allowed_errors = (KeyError,)
    runtime.step(lambda: code.spawn(fail()))
    with pytest.raises(KeyError):
        runtime.step(fail)


@pytest.mark.parametrize("settle", [True, False])
def test_a_handled_error_is_not_raised(code: AsyncControls, runtime: Runtime, settle: bool) -> None:
    code.settle = settle
    handled = []

    async def handle() -> None:
        handled.extend(await asyncio.gather(fail(), return_exceptions=True))

    runtime.step(handle)
    while not runtime.idle:
        runtime.turn()
    assert len(handled) == 1


def test_without_the_private_attributes_of_asyncio(
    code: AsyncControls, runtime: Runtime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(runtime_module, "_peek", lambda owner, name: None)

    async def handle() -> None:
        await asyncio.gather(fail(), return_exceptions=True)
        await asyncio.sleep(5)

    assert runtime.step(handle).done() and code.now() == 5
    with pytest.raises(KeyError):
        runtime.step(lambda: asyncio.create_task(fail()))
        gc.collect()
        runtime.settle()


def test_a_killed_process_runs_no_more_code(code: AsyncControls) -> None:
    events = []

    async def serve(name: str) -> None:
        try:
            await disk.write(name)
            while True:
                events.append(name)
                await asyncio.sleep(1)
        finally:
            events.append(f"{name} ends")

    def restart() -> None:
        code.kill("a")
        code.spawn(serve("new a"))

    with Runtime(None) as runtime, runtime.behaviour(code):
        disk = code.gated("write")
        for name in "ab":
            with code.running_as(name):
                code.spawn(serve(name))
        runtime.settle()
        runtime.step(code.release, "write", "b")
        code.release("write", "a")
        runtime.act_as("a")
        runtime.step(restart)
        runtime.step(code.release, "write", "new a")
        runtime.step(code.advance, 1)
        assert sorted(events) == ["b", "b", "new a", "new a"]
        runtime.step(code.kill, "a")
        runtime.step(code.advance, 1)
        assert events[4:] == ["b"]
    assert sorted(events[5:]) == ["a ends", "b ends", "new a ends"]


def test_patched_time(code: AsyncControls) -> None:
    real = time.monotonic
    with Runtime(None) as runtime, runtime.behaviour(code):
        runtime.step(code.patch_time)
        runtime.step(lambda: time.sleep(3600))
        assert runtime.evaluate(lambda: time.monotonic()) == 3600
        assert time.monotonic() == pytest.approx(real(), abs=600)
        assert runtime.evaluate(lambda: datetime.now().timestamp() - time.time()) == 0
        assert datetime.now().timestamp() == pytest.approx(time.time(), abs=600)
    assert time.monotonic is real


@pytest.mark.verdict
def test_threads_and_sockets(runtime: Runtime) -> None:
    assert runtime.evaluate(asyncio.to_thread, threading.get_ident) == threading.get_ident()
    with pytest.raises(DriverError, match="uses a socket"):
        runtime.step(asyncio.start_server, print, "127.0.0.1", 0)


def test_setup_that_waits_for_ever_is_an_error(runtime: Runtime) -> None:
    with pytest.raises(DriverError, match="`wait` waits for something that never happens"):
        runtime.evaluate(asyncio.Event().wait)


def test_a_busy_loop_is_a_failure(code: AsyncControls, runtime: Runtime) -> None:
    code.max_turns = 50

    async def poll(seconds: float) -> None:
        while True:
            await asyncio.sleep(seconds)

    with pytest.raises(Mismatch, match="never stops sleeping"):
        runtime.step(poll, 1)
    with pytest.raises(Mismatch, match="still busy after 50 turns"):
        runtime.step(poll, 0)


def spin() -> None:
    while True:
        with suppress(Exception):
            time.sleep(0.001)


async def block_in_a_task() -> None:
    await asyncio.sleep(0)
    threading.Event().wait()


def swallow_the_interruption() -> None:
    with suppress(BaseException):
        threading.Event().wait()


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("hang", [spin, block_in_a_task, swallow_the_interruption])
def test_a_step_that_hangs_is_a_failure(code: AsyncControls, hang) -> None:
    handler = signal.getsignal(signal.SIGURG)
    with Runtime(0.1) as runtime, runtime.behaviour(code), pytest.raises(Mismatch, match="hangs"):
        runtime.step(hang)
    assert signal.getsignal(signal.SIGURG) == handler


def test_a_hang_outside_the_main_thread(code: AsyncControls) -> None:
    def drive() -> None:
        with Runtime(0.1) as runtime, runtime.behaviour(code):
            runtime.step(spin)

    with pytest.raises(Mismatch, match="hangs"):
        asyncio.run(asyncio.to_thread(drive))


def test_within_a_running_loop(code: AsyncControls) -> None:
    async def test() -> None:
        outer = asyncio.current_task()
        with Runtime(None) as runtime, runtime.behaviour(code):
            assert runtime.evaluate(asyncio.sleep, 3600, "slept") == "slept"
        await asyncio.sleep(0)
        assert asyncio.current_task() is outer

    asyncio.run(test())


def test_without_an_event_loop(code: AsyncControls) -> None:
    code.event_loop = False
    with Runtime(None) as runtime, runtime.behaviour(code):
        assert runtime.evaluate(lambda: asyncio.run(asyncio.sleep(0, "own"))) == "own"
        with pytest.raises(DriverError, match="`event_loop` is False"):
            runtime.step(fail)


def test_generators_are_closed_after_a_behaviour(code: AsyncControls) -> None:
    events = []

    async def numbers():
        try:
            yield 1
        finally:
            await asyncio.sleep(0)
            events.append("closed")

    async def first() -> int:
        return await anext(generator)

    generator = numbers()
    with Runtime(None) as runtime, runtime.behaviour(code):
        assert runtime.evaluate(first) == 1
    assert events == ["closed"]


def test_a_call_without_arguments_is_found_by_its_process(
    code: AsyncControls, runtime: Runtime
) -> None:
    store = code.gated("load")
    for process in "ab":
        runtime.act_as(process)
        runtime.step(store.load)
    runtime.step(code.release, "load", "b")
    assert [len(code.held("load", process)) for process in "ab"] == [1, 0]


def test_an_error_in_a_forgotten_gather_is_raised(runtime: Runtime) -> None:
    def start() -> None:
        asyncio.gather(fail())

    with pytest.raises(KeyError):
        runtime.step(start)
        gc.collect()
        runtime.settle()


def test_a_step_sleeps_through_the_tasks_that_it_awaits(
    code: AsyncControls, runtime: Runtime
) -> None:
    store = code.gated("load")

    async def nested() -> None:
        await asyncio.gather(asyncio.sleep(1), asyncio.wait_for(asyncio.sleep(2), 60))
        await asyncio.create_task(asyncio.sleep(3))
        async with asyncio.TaskGroup() as group:
            group.create_task(asyncio.sleep(4))
        await asyncio.gather(asyncio.sleep(5), asyncio.wait_for(store.load(), 60))

    runtime.step(nested)
    assert code.now() == 9 and code.held("load")
