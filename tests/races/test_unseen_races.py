"""A pass lists the places at which a race would have stayed hidden."""

import asyncio
import socket
import sqlite3
import threading
from contextlib import closing

import pytest
from test_limited_passes import FEW, Counter, list_subjects, race

import spectrace
from spectrace.testing import Driver, action
from spectrace.testing.concurrent import switch

pytestmark = pytest.mark.verdict
SPEC = "protocol counter\nvar n: 0..7 = 0\nvar size: 0..1 = 0\naction Add\n    n := (n + 1) % 8\n"


@pytest.fixture(scope="module")
def drive(tmp_path_factory):
    """Drives overlapping calls of `add`, and gives the subjects of what is not checked."""
    file = tmp_path_factory.mktemp("unseen") / "counter.spec"
    file.write_text(SPEC)
    spec = spectrace.bind(file)

    def drive(add, observe):
        members = {"n": 0, "Add": action("Add")(add), "observe": observe}
        driver = type("Adder", (Driver,), members, spec=spec)
        options = {"threads": 2, "depth": 1, "schedules": 4, "saved": False, "shrink": False}
        return list_subjects(spectrace.drive(driver, **options))

    return drive


def add_after_a_switch(self):
    switch("add")
    self.n += 1


def observe_count(self):
    return {"n": self.n % 8}


@pytest.mark.slow
def test_a_driver_that_observes_only_a_constant_is_listed(drive):
    assert "changes" in drive(add_after_a_switch, lambda _: {"size": 0})


@pytest.mark.slow
def test_a_round_trip_to_a_server_is_listed(drive):
    with socket.create_server(("127.0.0.1", 0), backlog=128) as server:

        def add(self):
            with socket.create_connection(server.getsockname()) as connection:
                connection.sendall(b"PING\n")
            self.n += 1

        assert any(subject.startswith("server:") for subject in drive(add, observe_count))


@pytest.mark.slow
def test_a_bound_is_not_claimed_beyond_a_call_that_was_interrupted_unasked(monkeypatch):
    def add_often(counter):
        for _ in range(2):
            counter.add()

    monkeypatch.setattr("spectrace.races.searching.LONG_STREAK", 2)
    result = race(Counter, add_often, Counter.add, observe=Counter.read, schedules=8)
    assert result.preemption_bound is None and "schedules" in list_subjects(result, FEW)


@pytest.mark.slow
def test_a_call_that_fails_in_one_order_needs_no_schedule():
    def add_first(counter):
        assert counter.count == 0
        counter.add()

    result = race(Counter, add_first, Counter.add, observe=Counter.read, schedules=1)
    assert result.verdict == "reject"


@pytest.mark.slow
def test_blocking_statements_on_a_shared_loop_are_listed():
    loops = []

    async def query():
        with closing(sqlite3.connect(":memory:")) as db:
            db.execute("select 1")
            db.execute("select 2")

    def start_loop():
        loop = asyncio.new_event_loop()
        threading.Thread(target=loop.run_forever, daemon=True).start()
        loops.append(loop)
        return loop

    def call(loop):
        asyncio.run_coroutine_threadsafe(query(), loop).result()

    result = race(start_loop, call, call, schedules=2)
    for loop in loops:
        loop.close()
    assert "workers" in list_subjects(result, FEW)
