"""Overlapping calls pass only if they were scheduled, returned, and had their accesses traced."""

import asyncio
import math
import mmap
import queue
import threading
from types import SimpleNamespace

import pytest
from test_limited_passes import Counter, race
from written import write

import spectrace
from spectrace.drivers.errors import Malfunction
from spectrace.drivers.runner import Stopwatch
from spectrace.races import runner, searching
from spectrace.races.memory import tracer
from spectrace.races.playing import is_caused_by
from spectrace.races.schedules import NO_CALL
from spectrace.races.searching import Searcher
from spectrace.testing import Driver, action
from spectrace.testing.concurrent import switch

pytestmark = pytest.mark.verdict
TALLY = "var n: 0..7 = 0\naction Add\n    n := (n + 1) % 8\n"
LOCK = threading.Lock()


@pytest.fixture
def drive(tmp_path):
    def drive(add, text=TALLY, members=(), **options):
        own = {"n": 0, "Add": action("Add")(add), "observe": lambda self: {"n": self.n % 8}}
        driver = type("Tally", (Driver,), own | dict(members), spec=write(tmp_path, text))
        defaults = {"threads": 2, "depth": 1, "schedules": 3, "saved": False, "shrink": False}
        return spectrace.drive(driver, **defaults | options)

    return drive


def add_safely(self):
    with LOCK:
        self.n += 1


def add_after_the_lock(self):
    with LOCK:
        pass
    n = self.n
    self.n = n + 1


def test_a_race_between_accesses_is_found_again_from_its_saved_schedule(drive, tmp_path):
    first = drive(add_after_the_lock, schedules=24, seed=2, saved=tmp_path)
    assert (first.verdict, first.found_by) == ("reject", "schedules")
    again = drive(add_after_the_lock, saved=tmp_path)
    assert (again.verdict, again.found_by, again.schedules) == ("reject", "saved", 1)
    named = drive(add_safely, members={"switch_in": ["json"]}, saved=tmp_path)
    assert "json" in [entry.subject for entry in named.not_checked]


def test_a_saved_schedule_without_accesses_does_not_begin_the_tracing(drive, tmp_path):
    def add(self):
        n = self.n
        switch("add")
        self.n = n + 1

    assert drive(add, schedules=24, saved=tmp_path).verdict == "reject"
    assert "lines" in [entry.subject for entry in drive(add_safely, saved=tmp_path).not_checked]


def test_a_driver_that_names_its_modules_gets_no_traced_schedules(drive):
    result = drive(add_safely, members={"switch_in": ["json"]}, schedules=8)
    assert "json" in [entry.subject for entry in result.not_checked]


def test_a_schedule_is_preempted_at_its_first_access_at_which_another_thread_can_run():
    lock, lonely, shared = (1, 0, 1), (1, 0, -(1 << 40)), (1, 0, -(2 << 40))
    options = [SimpleNamespace(point=x, others=[2] * (x != lonely)) for x in (lock, lonely, shared)]
    run = SimpleNamespace(
        scenario=SimpleNamespace(calls=[], prefix=0),
        schedule=SimpleNamespace(taken={}, options=options),
    )
    own = SimpleNamespace(_preempted=set(), searcher=SimpleNamespace(repeat=lambda _, x: x))
    assert list(runner.ConcurrentRunner._aim_at_accesses(own, [run])) == [run, {shared: 2}]


def test_calls_that_never_overlap_do_not_pass_without_traced_accesses(drive):
    def add(self):
        self.n += 1

    with pytest.raises(spectrace.Error, match="no calls could overlap"):
        drive(add)


@pytest.mark.parametrize(
    ("now", "schedules"), [(-math.inf, 10), (math.inf, 3)], ids=["early", "late"]
)
def test_the_end_of_the_time_limit_is_kept_for_traced_schedules(drive, monkeypatch, now, schedules):
    monkeypatch.setattr(runner, "perf_counter", lambda: now)
    result = drive(add_safely, schedules=8, time_limit=1000)
    assert (result.verdict, result.schedules) == ("accept", schedules)


@pytest.mark.parametrize("is_async", [False, True])
def test_no_time_is_kept_where_nothing_is_left_to_trace(drive, monkeypatch, is_async):
    async def add_later(self):
        await asyncio.sleep(0)
        self.n += 1

    monkeypatch.setattr(runner, "perf_counter", lambda: math.inf)
    add, members = (add_later, {}) if is_async else (add_safely, {"switch_in": [__name__]})
    result = drive(add, members=members, schedules=8, time_limit=1000)
    assert (result.verdict, result.schedules) == ("accept", 8)


def test_a_test_that_runs_out_of_time_at_once_is_inconclusive(drive, monkeypatch):
    monkeypatch.setattr(Stopwatch, "has_run_out", lambda _: True)
    result = drive(add_safely)
    assert result.exit == 20 and result.reason.startswith("has run out of time")


def test_what_cannot_be_scheduled_makes_a_test_inconclusive(drive):
    def add(self):
        mmap.mmap(-1, 1).close()
        add_safely(self)

    result = drive(add)
    assert result.exit == 20 and "`mmap`" in result.reason


@pytest.mark.parametrize(("schedules", "verdict"), [(3, "inconclusive"), (8, "accept")])
def test_jobs_without_a_switch_pass_only_if_their_accesses_were_traced(drive, schedules, verdict):
    async def add(self):
        await asyncio.gather(asyncio.to_thread(int), asyncio.to_thread(int))
        self.n += 1

    result = drive(add, schedules=schedules)
    assert result.verdict == verdict
    assert verdict == "accept" or "no job has reached a switch" in result.reason


def test_an_action_that_never_returns_makes_a_test_inconclusive(drive):
    def give_up(self):
        switch("take")
        raise TimeoutError

    members = {"Take": action("Take")(give_up), "aborts": (TimeoutError,)}
    result = drive(add_safely, f"{TALLY}action Take\n    n := 0\n", members, schedules=19)
    assert (result.exit, result.reason) == (20, "never finishes a call of `Take`")


def test_a_guard_that_may_be_a_precondition_excuses_a_failure(drive):
    def take(self):
        with LOCK:
            self.n -= 1

    text = "var n: 0..7 = 1\naction Add\n    n := min(n + 1, 7)\n"
    text += "action Take\n    require n > 0\n    n -= 1\n"
    members = {"n": 1, "Take": action("Take")(take)}
    result = drive(add_safely, text, members, schedules=60)
    assert result.exit == 20 and "may have broken a precondition" in result.reason


def test_a_call_that_always_aborts_makes_a_race_inconclusive():
    def refuse(_):
        raise TimeoutError

    result = race(Counter, Counter.add, refuse, observe=Counter.read, aborts=[TimeoutError])
    assert (result.exit, result.reason) == (20, "has never seen `refuse` return")


def test_a_race_passes_only_after_all_schedules_with_one_preemption():
    def add_twice(counter):
        counter.add()
        counter.add()

    result = race(Counter, add_twice, Counter.add, observe=Counter.read, schedules=2)
    assert (result.exit, [x.subject for x in result.gaps]) == (20, ["schedules"])


@pytest.mark.parametrize("is_cured", [False, True])
def test_a_hang_is_tried_again_with_its_accesses_recorded(monkeypatch, is_cured):
    """A thread may spin at an access that becomes a switch only once it has been recorded."""
    play, hangs = Searcher._play_once, []

    def hang(searcher, *options):
        run = play(searcher, *options)
        if not run.scenario.prefix and (not run.recording or (hangs and not is_cured)):
            hangs.append(run)
            run.error, run.order, run.is_hanging = Malfunction("it spins"), None, True
        return run

    monkeypatch.setattr(Searcher, "_play_once", hang)
    monkeypatch.setattr(tracer, "RECORDED_ACCESSES", 0)
    result = race(Counter, Counter.add, Counter.add, observe=Counter.read, schedules=20)
    assert hangs and result.verdict == ("accept" if is_cured else "reject")


def test_a_race_in_threads_that_only_overlapping_calls_start_is_found():
    class Shop:
        visitors = served = crowded = 0

        async def visit(self):
            self.visitors += 1
            await asyncio.sleep(0)
            if self.visitors == 2:
                await asyncio.gather(*(asyncio.to_thread(self.serve) for _ in range(2)))
                self.crowded += 2
            self.visitors -= 1

        def serve(self):
            served = self.served
            self.served = served + 1

    result = race(
        Shop, Shop.visit, Shop.visit, invariant=lambda x: x.served == x.crowded, schedules=200
    )
    assert result.verdict == "reject"


@pytest.mark.parametrize("is_grouped", [False, True])
def test_an_assertion_fails_even_if_an_order_of_the_calls_has_it_too(is_grouped):
    def object_to(counter):
        if counter.count:
            error = AssertionError("too late")
            raise ExceptionGroup("tasks", [error]) if is_grouped else error

    assert race(Counter, object_to, Counter.add, observe=Counter.read).verdict == "reject"


def test_a_race_on_a_path_that_no_recorded_schedule_has_taken_is_found(monkeypatch):
    class Door(Counter):
        inside = greeted = met = 0

        def enter(self):
            with self.lock:
                self.inside += 1
            with self.lock:
                is_crowded = self.inside == 2
                self.met += is_crowded
            if is_crowded:
                self.greet()
            with self.lock:
                self.inside -= 1
                self.greeted += 1

        def greet(self):
            greeted = self.greeted
            self.greeted = greeted + 1

    monkeypatch.setattr(tracer, "RECORDED_ACCESSES", 0)
    result = race(Door, Door.enter, Door.enter, invariant=lambda x: x.greeted == x.met + 2)
    assert result.verdict == "reject"


def test_an_error_is_an_abort_if_its_cause_is_one():
    error = RuntimeError()
    error.__cause__ = TimeoutError()
    assert is_caused_by(error, (TimeoutError,)) and not is_caused_by(error, (KeyError,))


def test_an_exception_that_an_order_has_too_is_a_result():
    def refuse_if_late(counter):
        if counter.take_ticket() > 1:
            raise ValueError("too late")

    assert race(Counter, refuse_if_late, refuse_if_late, observe=Counter.read).verdict == "accept"


def test_an_inconclusive_race_does_not_ask_for_more_schedules(monkeypatch):
    monkeypatch.setattr(Stopwatch, "has_run_out", lambda _: True)
    result = race(Counter, Counter.add, Counter.take_ticket, observe=Counter.read)
    assert result.exit == 20 and "schedules" not in [x.subject for x in result.not_checked]


def test_native_writes_are_looked_for_at_first_and_then_regularly(drive, monkeypatch):
    counted, make_run = [], searching.ThreadRun
    monkeypatch.setattr(searching, "ThreadRun", lambda *x: counted.append(x[-1]) or make_run(*x))
    monkeypatch.setattr(searching, "COUNTED_SCHEDULES", 1)
    monkeypatch.setattr(searching, "COUNTED_EVERY", 3)
    drive(add_safely)
    assert counted == [True, False, True]


def test_preemptions_are_aimed_at_calls_and_at_the_threads_that_they_start(drive, monkeypatch):
    def add(self):
        (thread := threading.Thread(target=add_safely, args=[self])).start()
        switch("started")
        thread.join()

    targets, draw = set(), Searcher._draw_targets
    monkeypatch.setattr(Searcher, "_draw_targets", lambda *x: targets.update(draw(*x)))
    monkeypatch.setattr(runner, "TRACED_SHARE", 0)
    assert drive(add, schedules=24).verdict == "accept"
    assert {call == NO_CALL for _, call, _ in targets} == {False, True}


def test_without_any_pair_of_calls_no_access_counts_as_seen():
    findings = SimpleNamespace(sees_all_accesses=False)
    own = SimpleNamespace(searcher=SimpleNamespace(findings=findings), _pairs={})
    assert not runner.ConcurrentRunner._has_seen_all_accesses(own)


def test_no_precondition_excuses_a_hang(drive, monkeypatch):
    play = Searcher._play_once

    def hang(*options):
        run = play(*options)
        run.error, run.order, run.is_hanging = Malfunction("it spins"), None, True
        return run

    monkeypatch.setattr(Searcher, "_play_once", hang)
    monkeypatch.setattr(Searcher, "_breaks_precondition", lambda *_: True)
    assert drive(add_safely).verdict == "reject"


def test_only_a_failure_is_tested_for_a_broken_precondition(drive, monkeypatch):
    monkeypatch.setattr(Searcher, "_breaks_precondition", lambda *_: True)
    assert drive(add_safely).schedules == 3


def test_a_stopped_worker_may_be_missed_only_some_schedules_later(drive):
    jobs, setups = queue.Queue(), []

    def serve():
        while True:
            jobs.get()()

    def setup(self):
        setups.append(self)
        if len(setups) == 1:
            threading.Thread(target=serve, name="mailer").start()

    def add(self):
        if len(setups) == 2:
            add_safely(self)
        else:
            jobs.put(lambda: add_safely(self))

    result = drive(add, members={"setup": setup})
    assert result.exit == 20 and "needs `mailer`" in result.reason


def test_a_call_that_raises_for_lack_of_a_stopped_worker_is_no_rejection(drive):
    workers = []

    def setup(self):
        if not workers:
            workers.append(threading.Thread(target=queue.Queue().get, name="mailer"))
            workers[0].start()

    def add(self):
        if not workers[0].is_alive():
            raise RuntimeError("nobody sends the mail")
        add_safely(self)

    result = drive(add, members={"setup": setup})
    assert result.exit == 20 and "needs `mailer`" in result.reason
