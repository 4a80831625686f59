"""Exceptions that no step raises: in threads, executors, tasks, callbacks and finalizers."""

import _thread
import asyncio
import gc
import sys
import threading
import time
import warnings
from concurrent.futures import Future, ThreadPoolExecutor, wait
from multiprocessing.pool import ThreadPool

import pytest

from spectrace.drivers.aio import background

pytestmark = pytest.mark.filterwarnings("error")  # so nothing may reach the hooks of pytest


KEPT = []  # what is here is never freed, so asyncio does not report it


def fail(*args):
    raise LookupError("in the background")


async def fail_async():
    fail()


def run_thread(target):
    thread = threading.Thread(target=target)
    thread.start()
    thread.join()


class Worker(threading.Thread):
    def run(self):
        fail()


class Finalized:
    def __del__(self):
        fail()


def in_subclass(driver):
    worker = Worker()
    worker.start()
    worker.join()


def in_job(driver):
    with ThreadPoolExecutor(1) as pool:
        pool.submit(fail)


def in_kept_job(driver):
    with ThreadPoolExecutor(1) as pool:
        driver.job = pool.submit(fail)
        wait([driver.job])


def in_map(driver):
    with ThreadPoolExecutor(1) as pool:
        pool.map(fail, [1])


def in_callback_of_job(driver):
    with ThreadPoolExecutor(1) as pool:
        pool.submit(int).add_done_callback(fail)


def in_pool(driver, use=lambda pool: pool.apply_async(fail).wait()):
    pool = ThreadPool(1)
    use(pool)
    pool.close()
    pool.join()


def in_own_loop(driver):
    async def main():
        asyncio.get_running_loop().call_soon(fail)
        await asyncio.sleep(0)

    run_thread(lambda: asyncio.run(main()))


def in_cycle(driver):
    finalized = Finalized()
    finalized.itself = finalized


FAULTS = {
    "thread": lambda driver: run_thread(fail),
    "subclass": in_subclass,
    "nested thread": lambda driver: run_thread(lambda: run_thread(fail)),
    "unjoined thread": lambda driver: threading.Thread(target=fail, daemon=True).start(),
    "timer": lambda driver: threading.Timer(0.03, fail).start(),
    "raw thread": lambda driver: _thread.start_new_thread(fail, (1,), {}),
    "pool": in_pool,
    "map of a pool": lambda driver: in_pool(driver, lambda pool: pool.map_async(fail, [1, 2])),
    "job": in_job,
    "kept job": in_kept_job,
    "map": in_map,
    "callback of a job": in_callback_of_job,
    "own loop": in_own_loop,
    "executor of the loop": lambda driver: asyncio.get_running_loop().run_in_executor(None, fail),
    "threadsafe": lambda driver: asyncio.run_coroutine_threadsafe(
        fail_async(), asyncio.get_running_loop()
    ),
    "task": lambda driver: driver.spawn(fail_async()),
    "bare task": lambda driver: asyncio.Task(fail_async()),
    "kept bare task": lambda driver: KEPT.append(asyncio.Task(fail_async())),
    "kept gather": lambda driver: setattr(driver, "all", asyncio.gather(fail_async())),
    "callback": lambda driver: asyncio.get_running_loop().call_soon(fail),
    "finalizer": lambda driver: Finalized(),
    "finalizer at the end": lambda driver: setattr(driver, "kept", Finalized()),
    "finalizer in a cycle": in_cycle,
}


def when_full(fault):
    def after_put(self, i):
        if self.counts[1] == 2 and i == 1:
            fault(self)

    return {"after_put": after_put}


def is_frozen(value):
    return all(x is not value for x in gc.get_objects())


def list_hooks():
    return [
        *(threading.excepthook, sys.unraisablehook, threading.Thread.start, Future.__init__),
        *(asyncio.BaseEventLoop.call_exception_handler, time.sleep, _thread.start_new_thread),
        *(entry for entry in warnings.filters if "never awaited" in str(entry)),
        is_frozen(KEPT),
    ]


@pytest.fixture(autouse=True)
def alone(monkeypatch):
    """Hides the threads that other tests have left."""
    left = set(threading.enumerate())
    listing = threading.enumerate
    monkeypatch.setattr(threading, "enumerate", lambda: [t for t in listing() if t not in left])
    yield
    monkeypatch.setattr(sys, "unraisablehook", id)
    gc.collect()  # the traceback of a failure has kept the objects of its behaviour


@pytest.mark.mostly_slow(every=18)
@pytest.mark.parametrize("name", FAULTS)
def test_an_exception_is_a_failure_and_is_shrunk(drive_shelf, name):
    hooks = list_hooks()
    result = drive_shelf(when_full(FAULTS[name]))
    assert result.failure.text == "the code raises LookupError: in the background"
    assert "in fail" in result.failure.traceback and list_hooks() == hooks
    if name != "finalizer in a cycle":  # any behaviour may collect it
        assert result.inputs == ["Put(1)", "Put(1)"], result
    for thread in threading.enumerate():
        thread.join()


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", ["thread", "job", "finalizer"])
def test_in_teardown_and_in_a_replay(drive_shelf, name):
    def teardown(self):
        FAULTS[name](self)

    assert drive_shelf({"teardown": teardown}, "tla", shrink=False).verdict == "reject"
    replayed = drive_shelf(when_full(FAULTS[name]), replay=["Put(1)", "Put(1)"])
    assert (replayed.verdict, replayed.reproduced) == ("reject", False)


@pytest.mark.parametrize("name", ["thread", "job", "finalizer"])
def test_allowed_errors_reach_the_usual_hooks(drive_shelf, name, monkeypatch):
    seen = []
    monkeypatch.setattr(threading, "excepthook", seen.append)
    monkeypatch.setattr(sys, "unraisablehook", seen.append)
    result = drive_shelf(when_full(FAULTS[name]) | {"allowed_errors": (LookupError,)})
    assert (result.verdict, result.warnings, bool(seen)) == ("accept", [], name != "job")


@pytest.mark.slow
def test_a_hook_of_the_code_is_called_and_hides_nothing(drive_shelf, monkeypatch):
    seen = []

    def fault(driver):
        monkeypatch.setattr(threading, "excepthook", lambda error: seen.append(error))
        run_thread(fail)

    assert drive_shelf(when_full(fault)).verdict == "reject" and seen


def test_an_exception_that_a_later_step_reads(drive_shelf):
    def submit(self, i):
        vars(self).setdefault("jobs", []).append(pool.submit(fail))

    def empty(self, i):
        self.counts[i] = 0
        with pytest.raises(LookupError):
            self.jobs[0].result()

    with ThreadPoolExecutor(1) as pool:
        result = drive_shelf({"after_put": submit, "Empty": empty})
    assert (result.verdict, result.warnings) == ("accept", [])


def test_an_exception_of_a_pool_that_the_code_reads(drive_shelf):
    def use(pool):
        pool.apply_async(lambda: 1 / 0, error_callback=id)
        pool.map_async(fail, [])
        with pytest.raises(LookupError):
            pool.map(fail, [1])

    result = drive_shelf(when_full(lambda driver: in_pool(driver, use)), replay=["Put(1)"] * 2)
    assert (result.verdict, result.warnings) == ("accept", [])


@pytest.mark.parametrize(("code", "verdict"), [(1, "reject"), ("no", "reject"), (0, "accept")])
def test_a_thread_that_exits(drive_shelf, monkeypatch, code, verdict):
    monkeypatch.setattr(threading, "excepthook", id)
    members = when_full(lambda driver: run_thread(lambda: sys.exit(code)))
    assert drive_shelf(members, shrink=False).verdict == verdict


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("end", "verdict"),
    [(fail, "reject"), (lambda: run_thread(fail), "reject"), (sys.exit, "accept")],
    ids=["itself", "its child", "exit"],
)
def test_a_thread_that_is_older_than_setup(drive_shelf, monkeypatch, end, verdict):
    monkeypatch.setattr(threading, "excepthook", id)
    go = threading.Event()
    thread = threading.Thread(target=lambda: go.wait() and end())
    thread.start()
    result = drive_shelf(when_full(lambda driver: go.set() or thread.join()))
    assert (result.verdict, result.exit) == (verdict, 0 if verdict == "accept" else 14)
    assert verdict == "accept" or "LookupError: in the background" in str(result)


def test_the_jobs_and_garbage_of_an_unrelated_thread_are_not_blamed(drive_shelf, monkeypatch):
    seen = []
    monkeypatch.setattr(threading, "excepthook", seen.append)
    monkeypatch.setattr(sys, "unraisablehook", seen.append)
    go = threading.Event()

    def unrelated():
        go.wait()
        in_job(None)
        Finalized()

    thread = threading.Thread(target=unrelated)
    thread.start()
    in_cycle(None)  # garbage from before the run
    result = drive_shelf({"after_put": lambda self, i: go.set() or thread.join()})
    gc.collect()
    assert (result.verdict, result.warnings, len(seen)) == ("accept", [], 2)


def test_a_finalizer_of_unknown_origin_is_a_warning(drive_shelf, monkeypatch):
    monkeypatch.setattr(sys, "unraisablehook", id)
    end = threading.Event()
    threading.Thread(target=end.wait).start()
    result = drive_shelf(when_full(in_cycle))
    end.set()
    assert result.verdict == "accept" and "or of another thread" in result.warnings[0]


def test_drivers_in_parallel_threads(drive_shelf):
    hooks = list_hooks()
    together = threading.Barrier(3)

    def drive(name):
        first = iter([together.wait])

        def fault(driver):
            next(first, int)()
            driver.patch_time()
            FAULTS.get(name, id)(driver)

        return drive_shelf(when_full(fault), shrink=False)

    with ThreadPoolExecutor(3) as pool:
        results = list(pool.map(drive, ["thread", None, "job"]))
    assert [result.verdict for result in results] == ["reject", "accept", "reject"]
    assert not results[1].warnings and list_hooks() == hooks


def test_threads_that_never_end(drive_shelf, monkeypatch):
    monkeypatch.setattr(background, "GRACE_SECONDS", 0.01)
    end = threading.Event()
    result = drive_shelf(when_full(lambda driver: threading.Thread(target=end.wait).start()))
    end.set()
    assert result.verdict == "accept" and "that `Put` starts has ended" in result.warnings[0]


@pytest.mark.slow
def test_a_timer_that_no_step_lets_fire(drive_shelf):
    def set_timer(callback):
        return when_full(lambda driver: asyncio.get_running_loop().call_later(30, callback))

    assert "would raise LookupError" in drive_shelf(set_timer(fail)).warnings[0]
    assert not drive_shelf(set_timer(int)).warnings

    def wait_briefly(driver):
        driver.spawn(asyncio.wait_for(asyncio.Event().wait(), 30))

    assert not drive_shelf(when_full(wait_briefly)).warnings


def test_an_exception_behind_a_shield(drive_shelf):
    result = drive_shelf(when_full(lambda driver: asyncio.shield(fail_async())))
    assert "nothing retrieves the exception of a future: LookupError" in result.warnings[0]


def test_a_task_of_teardown_runs_even_with_single_turns(drive_shelf):
    members = {"settle": False, "teardown": lambda self: self.spawn(fail_async())}
    assert drive_shelf(members, shrink=False).verdict == "reject"


def test_a_task_that_fails_when_it_is_cancelled(drive_shelf):
    async def serve():
        try:
            await asyncio.Event().wait()
        finally:
            fail()

    result = drive_shelf(when_full(lambda driver: driver.spawn(serve())))
    assert result.verdict == "accept" and "when it is cancelled" in result.warnings[0]
