"""Failures that no call of a driver raises, or that look like a success."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

import spectrace
from spectrace.testing import Driver, action
from spectrace.testing.concurrent import switch

pytestmark = pytest.mark.verdict


@pytest.fixture(scope="module")
def drive(tmp_path_factory):
    file = tmp_path_factory.mktemp("hidden") / "tally.spec"
    file.write_text("protocol tally\nvar s: set[0..1] = {}\naction Add\n    s += {1}\n")
    spec = spectrace.bind(file)

    def drive(add, members=None, **options):
        members = {"Add": action("Add")(add), "checks_itself": True, **(members or {})}
        driver = type("Tally", (Driver,), members, spec=spec)
        return spectrace.drive(driver, saved=False, shrink=False, steps=20, **options)

    return drive


class EmptyError(Exception):
    def __len__(self):
        return 0


def fail(*_):
    raise ValueError("planted")


def raise_what_is_false():
    raise EmptyError("planted")


def fail_in_a_finalizer():
    type("coroutine_pool", (), {"__del__": fail})()


def forget_an_await():
    async def planted():
        pass

    planted()


def fail_in_a_callback():
    with ThreadPoolExecutor() as pool:
        pool.submit(int).add_done_callback(fail)


def fail_after_a_timeout():
    gate = threading.Event()
    with ThreadPoolExecutor() as pool:
        with suppress(TimeoutError):
            pool.submit(lambda: fail(gate.wait())).result(timeout=0)
        gate.set()


def fail_in_an_own_loop():
    async def schedule():
        asyncio.get_running_loop().call_soon(fail)

    asyncio.run(schedule())


def object_to_an_abort():
    raise AssertionError("planted") from KeyError()


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize(
    "mistake",
    [
        raise_what_is_false,
        fail_in_a_finalizer,
        forget_an_await,
        fail_in_a_callback,
        fail_after_a_timeout,
        fail_in_an_own_loop,
        object_to_an_abort,
    ],
)
def test_with_threads(drive, mistake):
    def add(self):
        switch("add")
        mistake()

    result = drive(add, {"aborts": (KeyError,)}, threads=2, schedules=6)
    assert result.verdict == "reject" and "planted" in result.failure.text


@pytest.mark.slow
def test_an_unread_job_of_overlapping_async_calls(drive):
    async def add(self):
        await asyncio.sleep(0)
        with ThreadPoolExecutor() as pool:
            pool.submit(fail)

    assert "planted" in drive(add, threads=2, schedules=6).failure.text


def test_a_job_that_asyncio_reads_is_no_failure(drive):
    async def add(self):
        with ThreadPoolExecutor() as pool:
            job = pool.submit(fail)
        with suppress(ValueError):
            await asyncio.wrap_future(job)

    assert drive(add).verdict == "accept"


def test_a_container_whose_repr_omits_its_contents(drive):
    class Quiet(set):
        def __repr__(self):
            return "<Quiet>"

    def add(self):
        self.s = Quiet({0} if self.s else {1})

    members = {"s": Quiet(), "observe": lambda self: {"s": self.s}}
    assert drive(add, members).failure.text == "`s` differs"
