"""`race` refuses calls that it cannot judge, and lists what a pass leaves out."""

import asyncio
import sqlite3
import threading
import time
from contextlib import closing
from datetime import datetime
from functools import partial
from unittest.mock import Mock

import pytest
from judgements import judgement

import spectrace
from spectrace.drivers.runner import Stopwatch
from spectrace.races import runner
from spectrace.races.findings import SwitchSite
from spectrace.races.memory.conflicts import Recording
from spectrace.races.schedules import Kind
from spectrace.races.specless import orders
from spectrace.testing import DriverError

pytestmark = pytest.mark.verdict
FEW = "order schedules"  # the gap of a search that ends before all schedules with one preemption
race = partial(spectrace.race, saved=False, shrink=False)


class Counter:
    def __init__(self):
        self.count = 0
        self.lock = threading.Lock()
        self.opened = threading.Event()

    def add(self):
        with self.lock:
            self.count += 1

    def take_ticket(self):
        with self.lock:
            self.count += 1
            return self.count

    def read(self):
        return self.count


def list_subjects(result, *gaps):
    assert judgement(result) == (("inconclusive", 20, *gaps) if gaps else ("accept", 0)), str(
        result
    )
    return {entry.subject for entry in result.not_checked}


def test_a_false_invariant_is_a_rejection():
    result = race(Counter, Counter.add, Counter.add, invariant=lambda counter: counter.count == 3)
    assert result.verdict == "reject" and "the invariant is false" in str(result)


def test_too_many_orders_are_refused(monkeypatch):
    monkeypatch.setattr(orders, "MAX_ORDERS", 1)
    with pytest.raises(DriverError, match="these calls have 2 orders"):
        race(Counter, Counter.add, Counter.take_ticket)


@pytest.mark.slow
def test_a_call_that_always_raises_is_refused():
    with pytest.raises(DriverError, match=r"in every order, .* AttributeError"):
        race(Counter, Counter.add, lambda counter: counter.misspelt(), observe=Counter.read)


@pytest.mark.slow
def test_calls_that_wait_for_each_other_are_refused():
    def meet(barrier):
        barrier.wait()

    with pytest.raises(DriverError, match="in every order of the calls, one stays waiting"):
        race(lambda: threading.Barrier(2), meet, meet)


@pytest.mark.slow
def test_an_order_in_which_a_call_waits_is_no_failure():
    def enter(counter):
        counter.opened.wait()
        counter.add()

    result = race(Counter, enter, lambda counter: counter.opened.set(), observe=Counter.read)
    assert (result.verdict, result.orders) == ("accept", 1)


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("call", "observe", "subjects"),
    [
        (Counter.take_ticket, None, set()),
        (Counter.take_ticket, lambda _: None, {"state"}),
        (Counter.add, None, {"state"}),
    ],
    ids=["varying results", "nothing observed", "one result"],
)
def test_a_pass_without_a_compared_state(call, observe, subjects):
    assert list_subjects(race(Counter, call, call, observe=observe)) == subjects


@pytest.mark.slow
def test_a_pass_without_a_complete_bound_is_listed():
    def add_often(counter):
        for _ in range(5):
            counter.add()

    result = race(Counter, add_often, Counter.add, observe=Counter.read, schedules=2)
    assert "schedules" in list_subjects(result, FEW)


@pytest.mark.slow
def test_a_plain_call_beside_an_async_one_is_listed():
    async def add_later(counter):
        await asyncio.sleep(0)
        counter.count += 1

    result = race(Counter, add_later, add_later, Counter.add, observe=Counter.read, schedules=5)
    assert "plain_calls" in list_subjects(result, FEW)


@pytest.mark.slow
def test_a_timer_that_outlasts_the_patience_is_listed():
    def add_much_later(counter):
        counter.add()
        threading.Timer(60, counter.add).start()

    result = race(Counter, add_much_later, Counter.add, observe=Counter.read, schedules=5)
    assert "delayed_work" in list_subjects(result, FEW)


@pytest.mark.slow
def test_a_callback_that_outlasts_the_patience_is_listed():
    async def add_much_later(counter):
        await asyncio.sleep(0)
        asyncio.get_running_loop().call_later(60, counter.add)

    result = race(Counter, add_much_later, add_much_later, observe=Counter.read, schedules=5)
    assert "delayed_work" in list_subjects(result)


@pytest.mark.slow
def test_a_time_limit_before_most_schedules_is_inconclusive(monkeypatch):
    runs = []

    def set_up():
        runs.append(Counter())
        return runs[-1]

    def add_often(counter):
        for _ in range(9):
            counter.add()

    monkeypatch.setattr(Stopwatch, "has_run_out", lambda _: len(runs) > 12)
    result = race(set_up, add_often, add_often, observe=Counter.read, time_limit=600)
    assert (result.verdict, result.stopped_by) == ("inconclusive", "time")


@pytest.mark.slow
def test_switches_only_at_the_locks_of_libraries_are_listed(monkeypatch):
    monkeypatch.setattr(runner, "list_sites", lambda _: {SwitchSite(Kind.LOCK, "flask", True)})
    options = {"observe": Counter.read, "switch_in": [__name__], "schedules": 5}
    assert "own_code" in list_subjects(race(Counter, Counter.add, Counter.add, **options), FEW)


@pytest.mark.slow
def test_a_sleep_that_the_clock_of_a_database_misses_is_listed():
    def ask_and_sleep(counter):
        with closing(sqlite3.connect(":memory:")) as database:
            database.execute("select '2000' < current_timestamp")
        time.sleep(60)  # too long to be waited for
        counter.add()

    result = race(Counter, ask_and_sleep, Counter.add, observe=Counter.read, schedules=5)
    assert "server" in list_subjects(result, "clock server", FEW)


def test_a_write_conflicts_with_the_earlier_read_of_another_thread():
    recording, counter = Recording(), Counter()
    read, write = Mock(), Mock()
    for site in (read, write):
        task = Mock(scheduler=Mock(held={}, schedule=Mock(options=[])))
        recording.add(task, site, [(counter, "count", site is write)], Counter)
    assert (recording.conflicting, recording.writers) == ({read, write}, {write})


NOW = ["current_timestamp", "(datetime('now'))", "(strftime('%s', 'now'))", "(unixepoch())"]
NOW += ["(date('now', 'localtime'))", "(julianday('now'))"]


@pytest.mark.slow
@pytest.mark.parametrize("now", NOW)
@pytest.mark.parametrize(
    ("statement", "is_listed"),
    [
        ("insert into jobs (n) values (1)", False),
        ("insert into jobs values (1, NOW)", False),
        ("insert or replace into jobs values (1, NOW)", False),
        ("update jobs set at = NOW where n = 1 or n = 'now'", False),
        ("update jobs set at = cast(date('now', '+1 day') as text)", False),
        ("delete from jobs where strftime('%s', at) - strftime('%s', n) > 1", True),
        ("delete from jobs where at < NOW", True),
        ("delete from jobs where (NOW - at) * 2 > 1", True),
    ],
)
def test_sqlites_clock_is_listed_unless_it_is_only_stored(statement, is_listed, now):
    def write_and_sleep(counter):
        with closing(sqlite3.connect(":memory:")) as database:
            database.execute(
                f"create table if not exists jobs (n check (n > 0), at default {now} not null)"
            )
            database.execute(statement.replace("NOW", now.removeprefix("(").replace("))", ")")))
        time.sleep(60)
        counter.add()

    result = race(Counter, write_and_sleep, Counter.add, observe=Counter.read, schedules=1)
    assert ("server" in list_subjects(result, *["clock server"] * is_listed, FEW)) == is_listed


@pytest.mark.parametrize("reads_back", [False, True])
@pytest.mark.parametrize("read_date", [bool, lambda: datetime.now(), lambda: time.time()])
@pytest.mark.parametrize("sleeps_first", [False, True])
def test_a_stamp_is_listed_if_the_code_may_compare_it_with_a_date(
    sleeps_first, read_date, reads_back
):
    def take_lease(counter):
        time.sleep(60 * sleeps_first)
        with closing(sqlite3.connect(":memory:")) as database:
            database.execute("create table leases (at)")
            database.execute("insert into leases values (current_timestamp)")
            if reads_back:
                database.execute("select at from leases")
        read_date()
        counter.add()

    result = race(Counter, take_lease, Counter.read, observe=Counter.read, schedules=1)
    is_listed = sleeps_first and reads_back and read_date is not bool
    assert ("server" in list_subjects(result, *["clock server"] * is_listed, FEW)) == is_listed
