"""Skipped sleeps do not move a server's clock, and that gives no pass and no false alarm."""

import sqlite3
import threading
import time
from contextlib import closing
from datetime import datetime

import pytest
from judgements import judgement
from test_limited_passes import FEW, Counter, list_subjects, race
from written import write

import spectrace
from spectrace.races.clients.postgresql import Server
from spectrace.races.clocks import SKIPPED
from spectrace.races.scheduler import Scheduler
from spectrace.races.tasks import uncontrolled
from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
EXPIRY = "select '2000' < current_timestamp"
LEASE = (
    "create table leases (at)",
    "insert into leases values (current_timestamp)",
    "select at from leases",
)


def execute(*statements):
    with closing(sqlite3.connect(":memory:")) as database:
        for statement in statements:
            database.execute(statement)


def is_server_behind():
    return SKIPPED.wall > 0


@pytest.fixture(scope="module")
def drive(tmp_path_factory):
    text = "var n: 0..1 = 0\naction Call\n    n := 1\n"
    spec = spectrace.bind(write(tmp_path_factory.mktemp("clocks"), text))

    def drive(call, **options):
        members = {"Call": action("Call")(call), "checks_itself": True}
        options = {"threads": 2, "depth": 1, "schedules": 2, "shrink": False} | options
        return spectrace.drive(type("Calls", (Driver,), members, spec=spec), saved=False, **options)

    return drive


@pytest.mark.parametrize(
    ("statements", "seconds", "has_bug", "verdict"),
    [
        ([EXPIRY], 0.001, True, "reject"),
        ([EXPIRY], 0.001, False, "accept"),
        ([EXPIRY], 600, True, "inconclusive"),
        (LEASE, 0.001, True, "reject"),
        (LEASE, 0.001, False, "accept"),
        (LEASE, 600, True, "reject"),
        (["select 1"], 600, True, "reject"),
    ],
    ids=[
        "a bug",
        "real time cures it",
        "too long to try",
        "a bug beside a stamp",
        "two stamps are compared",
        "a stamp that no date is compared with",
        "no clock",
    ],
)
def test_a_failure_after_a_skipped_sleep_is_tried_in_real_time(
    drive, statements, seconds, has_bug, verdict
):
    def call(_):
        time.sleep(seconds)
        execute(*statements)
        assert not (has_bug or is_server_behind())

    assert drive(call).verdict == verdict


def test_a_schedule_that_has_slept_before_the_clock_mattered_is_repeated(drive):
    lags = []

    def call(_):
        time.sleep(0.001)
        execute(EXPIRY)
        lags.append(is_server_behind())

    assert drive(call).verdict == "accept"
    assert lags[0] and not lags[-1]


def test_the_first_run_of_a_race_is_repeated_likewise():
    def call(_):
        time.sleep(0.001)
        execute(EXPIRY)
        return is_server_behind()

    assert judgement(race(list, call, len, schedules=1)) == ("inconclusive", 20, "order schedules")


@pytest.mark.parametrize("is_outside", [False, True])
def test_a_date_that_is_read_outside_the_test_is_compared_with_no_stamp(drive, is_outside):
    def call(_):
        time.sleep(60)
        execute(*LEASE)
        (uncontrolled()(datetime.now) if is_outside else datetime.now)()

    assert drive(call).verdict == ("accept" if is_outside else "inconclusive")


@pytest.mark.parametrize(
    ("statements", "is_listed"),
    [
        (["select 'lock_timeout'"], True),
        ([*LEASE[:2], "select 1 from leases where julianday(at) - 1 > 0"], True),
        ([LEASE[0], "select 1 from leases where julianday(at) - 1 > 0"], False),
        (LEASE, False),
    ],
    ids=["a timeout", "a span between stamps", "a span without stamps", "a monotonic clock"],
)
def test_what_the_server_does_with_times_decides_whether_its_clock_matters(
    drive, statements, is_listed
):
    def call(_):
        time.sleep(60)
        execute(*statements)
        time.monotonic()

    assert [x.subject for x in drive(call).gaps] == ["server"] * is_listed


@pytest.mark.parametrize("has_timeout", [False, True])
def test_a_wait_gets_real_time_once_the_server_may_end_it(drive, monkeypatch, has_timeout):
    waits = []
    monkeypatch.setattr(Scheduler, "_poll", lambda _, seconds: waits.append(seconds))

    def call(_):
        execute("select 'lock_timeout'" if has_timeout else "select 1")
        threading.Event().wait()

    assert drive(call, step_timeout=77).exit != 0
    assert (77 in waits) == has_timeout


@pytest.mark.parametrize(("view", "is_listed"), [(b"now(", True), (b"leases", False)])
def test_a_view_of_postgresql_may_ask_for_the_time(view, is_listed):
    class Catalogued(Server):
        def _open_monitor(self, opened):
            return lambda _: [(b"live", False, view, b"")]

    server = Catalogued()

    def read(counter):
        time.sleep(60)
        server.examine("select id from live", "shop", commits=False)
        counter.add()

    result = race(Counter, read, Counter.add, observe=Counter.read, schedules=1)
    assert ("server" in list_subjects(result, *["clock server"] * is_listed, FEW)) == is_listed


def test_a_date_that_is_read_before_the_sleep_may_be_compared_with_a_stamp(drive):
    def call(_):
        if not is_server_behind():
            datetime.now()
        time.sleep(60)
        execute(*LEASE)

    assert drive(call).verdict == "inconclusive"


def test_each_schedule_begins_at_the_real_date_but_no_monotonic_clock_goes_back(drive):
    dates, ticks = [], []

    def call(_):
        ticks.append(time.monotonic())
        time.sleep(10**6)
        ticks.append(time.monotonic())
        dates.append(time.time())

    began = time.time()
    assert drive(call, schedules=3).verdict == "accept"
    assert ticks == sorted(ticks)
    assert sum(date < began + 1.5 * 10**6 for date in dates) >= 3


def test_skipped_time_may_explain_a_failure_of_one_early_run():
    calls = []

    def call(_):
        time.sleep(60)
        execute(*LEASE[:2])
        calls.append(1)
        assert len(calls) != 3

    assert race(list, call, len, schedules=1).failure is None


def test_a_failure_that_does_not_repeat_in_real_time_or_without_it_is_not_dropped(drive):
    calls = []

    def call(_):
        time.sleep(0.001)
        execute(EXPIRY)
        calls.append(1)
        assert len(calls) > 1

    result = drive(call)
    assert result.exit == 20 and "does not repeat" in result.reason
