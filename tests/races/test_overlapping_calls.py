"""Drivers whose calls overlap: planted races and their fixes, reports, and what is left behind."""

import asyncio
import ctypes
import json
import os
import queue
import signal
import socket
import sqlite3
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, nullcontext, suppress
from time import sleep

import pytest

import spectrace
from spectrace.races.statements import describe
from spectrace.testing import Driver, DriverError, action
from spectrace.testing.concurrent import switch, switch_at

SPECS = {
    "tickets.spec": """protocol tickets
var sold: 0..3 = 0
action Buy(result: bool)
    require result == (sold < 3)
    if result
        sold += 1
""",
    "Tickets.tla": """---- MODULE Tickets ----
EXTENDS Integers
VARIABLE sold
Init == sold = 0
Buy(result) == result = (sold < 3) /\\ sold' = IF result THEN sold + 1 ELSE sold
Next == \\E result \\in BOOLEAN: Buy(result)
====
""",
    "Tickets.cfg": "INIT Init\nNEXT Next\n",
    "pool.spec": """protocol pool
sort Client
var holders: set[Client] = {}
action Take(c: Client)
    require c not in holders and len(holders) < 2
    holders += {c}
action Give(c: Client)
    require c in holders
    holders -= {c}
instance three: Client = 3
""",
}
EARLY_LOCK = threading.Lock()
EARLY_CONDITION = threading.Condition()
EARLY_POOL = ThreadPoolExecutor(1)


def list_patched():
    owners = (type(EARLY_LOCK), threading.Condition, threading.Thread, sqlite3.Cursor, time)
    return [sleep, *(dict(vars(owner)) for owner in owners)]


@pytest.fixture(autouse=True)
def leaves_nothing_behind():
    before = (list_patched(), set(threading.enumerate()))
    yield
    assert list_patched() == before[0]
    assert set(threading.enumerate()) <= before[1]
    assert not EARLY_LOCK.locked()


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("threads")
    for name, text in SPECS.items():
        (folder / name).write_text(text)
    return folder


@pytest.fixture(scope="module")
def drive(folder):
    specs = {name: spectrace.bind(folder / f"{name}.spec") for name in ("tickets", "pool")}
    specs["tla"] = folder / "Tickets.tla"

    def drive(base, members=None, spec=None, **options):
        driver = type(base.__name__, (base,), members or {}, spec=specs[spec or base.spec_name])
        defaults = {"threads": 3, "schedules": 60, "saved": False}
        return spectrace.drive(driver, **{**defaults, **options})

    return drive


class Tickets(Driver):
    spec_name = "tickets"

    def setup(self):
        self.sold = 0

    def guard(self):
        return nullcontext()

    def pause(self):
        switch("pause")

    @action
    def Buy(self):
        with self.guard():
            sold = self.sold
            self.pause()
            self.sold = min(sold + 1, 3)
            return sold < 3

    def observe(self):
        return {"sold": self.sold}


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("spec", ["tickets", "tla"])
def test_a_lost_update_is_shrunk_and_shown(drive, spec):
    result = drive(Tickets, spec=spec)
    assert (result.exit, result.inputs, result.failure_switches) == (14, ["Buy", "Buy"], 1)
    assert (result.failure.expected, result.failure.actual) == ("2", "1")
    assert [lane["kind"] for lane in result.data()["lanes"]].count("step") == 2
    assert "after 2 calls and 1 switch" in str(result)
    assert all("pause" in result.draw(form) for form in ("html", "svg", "mermaid"))


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("lock", [EARLY_LOCK, threading.RLock(), EARLY_CONDITION])
def test_locks_from_before_the_run_are_scheduled(drive, lock):
    result = drive(Tickets, {"guard": lambda self: lock})
    assert (result.verdict, result.schedules, result.warnings) == ("accept", 75, [])
    assert f"in 75 schedules with {result.switches} switches" in str(result)
    assert result.switches and result.result_count == result.steps


@pytest.mark.slow
def test_results_alone_show_a_race(drive):
    result = drive(Tickets, {"observe": Driver.observe})
    assert result.failure.actual == ", ".join(["Buy → True"] * 4)
    assert "Buy → false" in result.failure.expected


@pytest.mark.slow
def test_results_are_compared_without_threads(drive):
    options = {"threads": None, "schedules": None, "steps": 30}
    assert drive(Tickets, {"observe": Driver.observe}, **options).verdict == "accept"
    result = drive(Tickets, {"observe": Driver.observe, "Buy": lambda self: True}, **options)
    assert (len(result.inputs), result.failure.text) == (4, "the result differs")


async def sell_async(self, result):
    return Tickets.Buy(self) or True


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize(
    "buy",
    [
        lambda self, result: Tickets.Buy(self) or True,
        lambda self, count=1: Tickets.Buy(self) or True,
        lambda self, **named: Tickets.Buy(self) or True,
        sell_async,
    ],
)
def test_a_wrong_value_that_is_not_compared_is_a_warning(drive, buy):
    options = {"threads": None, "schedules": None, "steps": 30}
    [warning] = drive(Tickets, {"Buy": buy}, **options).warnings
    assert "`Buy` has returned True where its `result` is false" in warning
    assert not drive(Tickets, {"Buy": lambda self, result: Tickets.Buy(self)}, **options).warnings


@pytest.mark.slow
def test_a_value_of_an_action_without_a_result_is_a_warning(drive):
    members = {"Give": lambda self, c: Pool.Give(self, c) or "given"}
    members["wake"] = lambda self: EARLY_CONDITION.notify_all()
    assert "what `Give` returns is not compared" in drive(Pool, members, schedules=20).warnings[0]


def test_settings_for_threads_are_a_warning_without_threads(drive):
    result = drive(Tickets, {"switch_in": [__name__]}, threads=None, schedules=None, steps=30)
    assert "`switch_in` needs `threads`" in result.warnings[0]


class LazyLock(Tickets):
    lock = None

    def guard(self):
        if self.lock is None:
            switch("no lock yet")
            self.lock = threading.Lock()
        return self.lock

    def observe(self):
        with self.guard():
            return super().observe()


@pytest.mark.slow
def test_the_first_observe_hides_no_race(drive, tmp_path):
    first = drive(LazyLock, saved=tmp_path, schedules=500)
    assert first.inputs == ["Buy", "Buy"] and "`observe` does not run before" in str(first)
    second = drive(LazyLock, saved=tmp_path)
    assert (second.found_by, second.schedules) == ("saved", 1)


@pytest.mark.slow
def test_a_driver_may_rely_on_the_first_observe(drive):
    def observe(self):
        return {"sold": vars(self).setdefault("sold", 0)}

    members = {"setup": Driver.setup, "observe": observe, "guard": lambda self: EARLY_LOCK}
    result = drive(Tickets, members, schedules=20)
    assert result.verdict == "accept" and "first use were not tested" in result.warnings[0]


@pytest.mark.slow
def test_lines_switch_only_in_named_modules(drive):
    def buy(self):
        self.sold += self.sold < 3
        return True

    members = {"Buy": buy, "observe": lambda self: {"sold": self.sold}}
    result = drive(Tickets, {**members, "switch_in": [__name__]}, depth=1)
    assert result.inputs == ["Buy", "Buy"]
    assert "self.sold += self.sold < 3  (store)" in [
        x.text.partition("  ")[2] for x in result.lanes
    ]
    assert drive(Tickets, {"pause": lambda self: None}).verdict == "reject"  # by its accesses


@pytest.mark.slow
def test_a_client_of_the_user(drive):
    class Store:
        def get(self, key):
            pass

    members = {"pause": lambda self: Store().get("x"), "clients": [lambda: switch_at(Store, "get")]}
    assert "get('x')" in str(drive(Tickets, members))
    assert not hasattr(Store.get, "__wrapped__")


def test_a_client_may_have_static_and_class_methods(drive):
    class Store:
        get = staticmethod(lambda key: None)
        put = classmethod(lambda cls, key: None)

    before = dict(vars(Store))
    clients = [lambda: switch_at(Store, "get", "put")]
    members = {"pause": lambda self: Store().put(Store().get("x")), "clients": clients}
    assert {"get('x')", "put(None)"} <= {x.text for x in drive(Tickets, members).lanes}
    assert vars(Store) == before


class Atomic(Tickets):
    def pause(self):
        pass


@pytest.mark.slow
def test_a_line_switches_between_its_calls(drive):
    code = {"__name__": "shop"}
    exec("def buy(x): return [x.sold < 3, setattr(x, 'sold', min(x.sold + 1, 3))][0]", code)
    assert drive(Tickets, {"Buy": code["buy"], "switch_in": ["shop"]}).inputs == ["Buy", "Buy"]


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize(
    ("acquire", "verdict"),
    [
        (lambda lock: lock.acquire(blocking=False), "reject"),
        (lambda lock: not lock.locked() and lock.acquire(), "reject"),
        (lambda lock: lock.acquire(timeout=0.1), "reject"),
        (lambda lock: lock.acquire(timeout=Driver.patience), "accept"),
    ],
)
def test_a_call_can_give_up_on_a_lock(drive, acquire, verdict):
    def buy(self):
        if not acquire(EARLY_LOCK):
            return False
        result = Tickets.Buy(self)
        EARLY_LOCK.release()
        return result

    assert drive(Atomic, {"Buy": buy}, shrink=False).verdict == verdict


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(
    "is_busy", [lambda thread, done: thread.is_alive(), lambda thread, done: not done.is_set()]
)
def test_polling_lets_other_threads_run(drive, is_busy):
    def pause(self):
        done = threading.Event()
        thread = threading.Thread(target=done.set)
        thread.start()
        while is_busy(thread, done):
            pass

    members = {"pause": pause, "guard": lambda self: EARLY_LOCK}
    assert drive(Tickets, members, schedules=6).verdict == "accept"


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("source", ["sqlite", "client"])
def test_an_answer_is_stale_when_the_code_uses_it(drive, source):
    class Stale(Tickets):
        clients = (lambda: switch_at(Stale, "read"),) * (source == "client")

        def setup(self):
            super().setup()
            db.create_function("read", 0, self.read)

        def read(self):
            return self.sold

        def Buy(self):
            sold = self.read() if self.clients else db.execute("select read()").fetchone()[0]
            self.sold = min(sold + 1, 3)
            return sold < 3

    with closing(sqlite3.connect(":memory:", check_same_thread=False)) as db:
        assert drive(Stale).failure.actual == "1"


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("source", ["get_nowait", "get", "lock"])
def test_a_refusal_is_stale_when_the_code_uses_it(drive, source):
    def pause(self):
        items, lock, given = queue.SimpleQueue(), threading.Lock(), []
        lock.acquire()
        take, give = {
            "get_nowait": (items.get_nowait, lambda: items.put(True)),
            "get": (lambda: items.get(False), lambda: items.put(True)),
            "lock": (lambda: lock.acquire(False), lock.release),
        }[source]
        threading.Thread(target=lambda: given.append(give())).start()
        with suppress(queue.Empty):
            if take():
                return
        assert not given, "lost wake-up"

    members = {"pause": pause, "guard": lambda self: EARLY_LOCK}
    assert "lost wake-up" in str(drive(Tickets, members, shrink=False))


@pytest.mark.slow
def test_an_async_error_is_stale_when_the_code_uses_it(drive):
    class Refused(Tickets):
        clients = (lambda: switch_at(Refused, "read"),)

        async def read(self):
            raise LookupError(self.sold)

        async def Buy(self):
            try:
                await self.read()
            except LookupError as error:
                self.sold = min(error.args[0] + 1, 3)
                return error.args[0] < 3

    assert drive(Refused).inputs == ["Buy", "Buy"]


@pytest.mark.slow
def test_a_loop_within_a_line_switches(drive):
    code = {"__name__": "shop"}
    exec("def read(x): return {x.sold for _ in 'ab'}", code)

    def buy(self):
        return len(code["read"](self)) == 1 and Tickets.Buy(self)

    assert drive(Atomic, {"Buy": buy, "switch_in": ["shop"]}).inputs == ["Buy", "Buy"]


@pytest.mark.slow
def test_sleeping_takes_no_real_time(drive):
    assert drive(Tickets, {"pause": lambda self: sleep(3600)}).inputs == ["Buy", "Buy"]


@pytest.mark.slow
def test_threads_of_the_code_are_scheduled_and_stopped(drive):
    def buy(self):
        return EARLY_POOL.submit(Tickets.Buy, self).result()

    def buy_in_thread(self):
        results = queue.Queue()
        threading.Thread(target=lambda: results.put(Tickets.Buy(self))).start()
        return results.get()

    assert drive(Tickets, {"Buy": buy}, schedules=20).verdict == "accept"
    assert "background 2" in str(drive(Tickets, {"Buy": buy_in_thread}))


@pytest.mark.slow
@pytest.mark.parametrize("start", [lambda f: threading.Thread(target=f).start(), EARLY_POOL])
def test_an_exception_in_the_background_fails(drive, start):
    def pause(self):
        getattr(start, "submit", start)(lambda: 1 / 0)

    members = {"pause": pause, "guard": lambda self: EARLY_LOCK}
    assert "ZeroDivisionError" in drive(Tickets, members).failure.text
    allowing = {**members, "allowed_errors": (ZeroDivisionError,)}
    assert drive(Tickets, allowing, schedules=6).verdict == "accept"


@pytest.mark.slow
def test_a_deadlock_is_a_failure_and_frees_its_locks(drive):
    other = threading.Lock()

    def buy(self):
        self.turn = not getattr(self, "turn", False)
        first, second = (EARLY_LOCK, other) if self.turn else (other, EARLY_LOCK)
        first.acquire()
        with second:
            result = Tickets.Buy(self)
        first.release()
        return result

    result = drive(Tickets, {"Buy": buy})
    assert "`Buy` stays waiting" in result.failure.text
    assert result.failure.text.count("with second:") == 2


@pytest.mark.slow
def test_an_exception_fails_unless_it_is_an_abort(drive):
    lock = threading.Lock()

    def buy(self):
        sold = self.sold
        self.pause()
        with lock:
            if sold != self.sold:
                raise RuntimeError("conflict") from BlockingIOError()
            self.sold = min(sold + 1, 3)
        return sold < 3

    assert drive(Tickets, {"Buy": buy}).failure.text == "the code raises RuntimeError: conflict"
    result = drive(Tickets, {"Buy": buy, "aborts": (BlockingIOError,)})
    assert result.verdict == "accept" and result.aborted_calls

    def abort_late(self):
        Tickets.Buy(self)
        raise BlockingIOError

    assert drive(Tickets, {"Buy": abort_late, "aborts": (BlockingIOError,)}).verdict == "reject"


class Pool(Driver):
    spec_name = "pool"
    callers = "Client"
    blocking = ("Take",)
    preconditions = ("Give",)

    def setup(self):
        self.holders = set()

    def wait(self):
        EARLY_CONDITION.wait_for(lambda: len(self.holders) < 2, timeout=30)

    def wake(self):
        EARLY_CONDITION.notify()

    @action
    def Take(self, c):
        with EARLY_CONDITION:
            EARLY_CONDITION.wait_for(lambda: c not in self.holders)
            self.wait()
            self.holders.add(c)

    @action
    def Give(self, c):
        with EARLY_CONDITION:
            self.holders.remove(c)
            self.wake()

    def observe(self):
        return {"holders": self.holders}


@pytest.mark.slow
def test_calls_wait_exactly_where_the_spec_disables_them(drive):
    right = drive(Pool, {"wake": lambda self: EARLY_CONDITION.notify_all()}, schedules=200)
    assert right.verdict == "accept" and right.unfinished_calls["Take"]
    lost = drive(Pool, {"wake": lambda self: None}, threads=2, schedules=1000)
    assert "stays waiting" in lost.failure.text and len(lost.inputs) == 4
    eager = drive(Pool, {"wait": lambda self: None}, schedules=500)
    assert (eager.failure.actual, len(eager.inputs)) == ("it returns", 3)


@pytest.mark.slow
def test_a_guard_at_which_the_code_never_waits_has_to_be_listed(drive):
    members = {"wake": lambda self: EARLY_CONDITION.notify_all(), "callers": None}
    result = drive(Pool, {**members, "preconditions": ()})
    assert result.verdict == "inconclusive"
    assert "`Give` does not wait" in result.warnings[0]
    assert drive(Pool, members).verdict == "accept"


@pytest.mark.slow
def test_a_call_that_never_waits_is_no_plain_pass(drive):
    eager = drive(Pool, {"wait": lambda self: None, "blocking": ()}, schedules=500)
    assert eager.verdict == "inconclusive" and "`Take` does not wait" in eager.warnings[0]


class Database(Driver):
    spec_name = "tickets"
    mode = "delete"
    begin = "select 1"

    def setup(self, file):
        self.file = file
        self.run(f"pragma journal_mode = {self.mode}; create table if not exists t(sold)")
        self.run("delete from t; insert into t values (0)")

    def run(self, script):
        with closing(sqlite3.connect(self.file)) as db:
            db.executescript(f"pragma synchronous = off; {script}")

    @action
    def Buy(self):
        with closing(sqlite3.connect(self.file)) as db, db:
            db.execute("pragma synchronous = off")
            db.execute(self.begin)
            [(sold,)] = db.cursor().execute("select sold from t")
            db.executemany("update t set sold = ?", iter([(min(sold + 1, 3),)]))
            return sold < 3

    def observe(self):
        with closing(sqlite3.connect(self.file)) as db:
            return {"sold": db.execute("select sold from t").fetchone()[0]}


@pytest.mark.slow
@pytest.mark.parametrize("mode", ["delete", "wal"])
def test_sqlite_waits_and_fails_as_it_does_with_real_timeouts(drive, tmp_path, mode):
    def run(**members):
        fixtures = {"file": tmp_path / "db"}
        return drive(Database, {"mode": mode, **members}, fixtures=fixtures, schedules=25)

    lost = run()
    assert lost.inputs == ["Buy", "Buy"] and "select sold from t" in str(lost)
    assert "database is locked" in run(begin="begin").failure.text
    assert run(begin="begin", aborts=(sqlite3.OperationalError,)).verdict == "accept"
    assert run(begin="begin immediate").verdict == "accept"


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(("level", "verdict"), [(None, "reject"), ("DEFERRED", "accept")])
def test_sqlite_commits_each_row_of_a_batch_in_autocommit_mode(drive, tmp_path, level, verdict):
    class Batch(Database, Atomic):
        observe = Driver.observe
        sold = 0

        def Buy(self):
            with closing(sqlite3.connect(self.file, isolation_level=level)) as db, db:
                db.execute("pragma synchronous = off")
                assert db.executemany("update t set sold = sold + ?", [(1,), (-1,)]).rowcount == 2
                return db.execute("select sold from t").fetchall() == [(0,)] and Tickets.Buy(self)

    result = drive(Batch, fixtures={"file": tmp_path / "db"}, schedules=20, shrink=False)
    assert result.verdict == verdict and "AssertionError" not in str(result)


@pytest.mark.parametrize(
    ("statement", "values", "shown"),
    [
        ("set a = ?, b = '?', c = ?", [1, "x"], "set a = 1, b = '?', c = 'x'"),
        ("set a = $2::INTEGER, b = $1", (None, 2), "set a = 2, b = None"),
        ("set a = %(n)s, b = %(n)s", {"n": 1}, "set a = 1, b = 1"),
        ("set a = :n", {"n": 1}, "set a = :n  {'n': 1}"),
        ("where a ? %s", ["x"], "where a ? %s  ['x']"),
        ("values (?, ?)", [(1, 2), (3, 4)], "values (?, ?)  [(1, 2), (3, 4)]"),
    ],
)
def test_a_statement_is_shown_with_its_values(statement, values, shown):
    assert describe(statement, values) == shown


@pytest.mark.slow
def test_a_transaction_that_setup_leaves_open_is_no_fault_of_the_code(drive, tmp_path):
    def setup(self, file):
        db.rollback()
        Database.setup(self, file)
        db.execute("update t set sold = 0")

    place = f"test_overlapping_calls.py:{setup.__code__.co_firstlineno + 3} in a transaction"
    with closing(sqlite3.connect(tmp_path / "db")) as db, pytest.raises(DriverError, match=place):
        drive(Database, {"setup": setup}, fixtures={"file": tmp_path / "db"})


class AsyncTickets(Tickets):
    async def Buy(self):
        async with self.guard():
            sold = self.sold
            await asyncio.sleep(self.delay)
            self.sold = min(sold + 1, 3)
            return sold < 3


@pytest.mark.slow
@pytest.mark.parametrize("delay", [0, 0.1])
def test_async_callers_get_the_same_judge(drive, delay):
    def guard(self):
        return vars(self).setdefault("lock", asyncio.Lock())

    result = drive(AsyncTickets, {"delay": delay})
    assert result.inputs == ["Buy", "Buy"] and "await asyncio.sleep" in result.lanes[2].text
    assert drive(AsyncTickets, {"delay": delay, "guard": guard}).verdict == "accept"


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(("pool", "verdict"), [(None, "reject"), (EARLY_POOL, "accept")])
def test_async_calls_show_races_between_jobs(drive, pool, verdict):
    async def buy(self):
        return await asyncio.get_running_loop().run_in_executor(pool, Tickets.Buy, self)

    assert drive(AsyncTickets, {"Buy": buy}, schedules=20, shrink=False).verdict == verdict


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(("seconds", "verdict"), [(0.1, "reject"), (Driver.patience, "accept")])
def test_a_short_async_timeout_may_pass(drive, seconds, verdict):
    async def buy(self):
        async with asyncio.timeout(seconds), vars(self).setdefault("lock", asyncio.Lock()):
            return await AsyncTickets.Buy(self)

    assert drive(AsyncTickets, {"Buy": buy, "delay": 0}, shrink=False).verdict == verdict


@pytest.mark.verdict
@pytest.mark.slow
def test_an_async_client_of_the_user_may_use_sockets(drive):
    class Echo(Tickets):
        async def echo(self, number):
            left, right = socket.socketpair()
            with left, right:
                left.send(bytes([number]))
                right.setblocking(False)
                return (await asyncio.get_running_loop().sock_recv(right, 1))[0]

        async def Buy(self):
            sold = await self.echo(self.sold)
            self.sold = min(sold + 1, 3)
            return sold < 3

    result = drive(Echo, {"clients": [lambda: switch_at(Echo, "echo")]})
    assert [x.text for x in result.lanes if x.kind == "step"] == ["echo(0)", "echo(0)"]


@pytest.mark.slow
def test_an_async_call_that_never_ends_is_a_failure(drive):
    async def buy(self):
        await asyncio.Event().wait()

    assert "stays waiting" in drive(AsyncTickets, {"Buy": buy}).failure.text


@pytest.mark.slow
def test_a_failure_is_saved_and_replayed_first(drive, tmp_path):
    first = drive(Tickets, saved=tmp_path)
    (entry,) = json.loads(first.saved_in.read_text())
    assert entry["steps"] == ["Buy", "Buy"] and len(entry["schedule"]["threads"]) == 2
    second = drive(Tickets, saved=tmp_path, seed=7)
    assert (second.found_by, second.schedules, second.lanes) == ("saved", 1, first.lanes)
    sequential = drive(Tickets, saved=tmp_path, threads=None, schedules=None, steps=10)
    assert (sequential.verdict, sequential.warnings) == ("accept", [])


@pytest.mark.slow
def test_equal_seeds_give_equal_runs(drive):
    members = {"guard": lambda self: EARLY_LOCK}
    assert len({drive(Tickets, members, schedules=30).switches for _ in range(2)}) == 1


@pytest.mark.slow
def test_an_endless_loop_is_reported_with_its_stack(drive):
    def spin(self):
        while True:
            pass

    result = drive(Tickets, {"pause": spin, "guard": lambda self: EARLY_LOCK}, step_timeout=0.2)
    assert "the code hangs" in result.failure.text and "in spin" in result.failure.text


@pytest.mark.slow
def test_blocking_outside_the_scheduler_is_reported(drive):
    reader, writer = os.pipe()
    members = {
        "pause": lambda self: ctypes.CDLL(None).read(reader, ctypes.create_string_buffer(1), 1),
        "guard": lambda self: self.lock,
    }
    result = drive(Tickets, {**members, "lock": threading.Lock()}, step_timeout=0.2)
    os.close(writer)
    for thread in threading.enumerate():
        if thread.name.startswith("caller"):
            thread.join()
    os.close(reader)
    assert result.verdict == "inconclusive" and ".read(reader" in str(result)
    assert "cannot be stopped" in result.warnings[0]


@pytest.mark.slow
def test_a_thread_from_before_the_run_may_end_a_wait(drive):
    with ThreadPoolExecutor(1) as pool:
        pool.submit(int).result()
        members = {"pause": lambda self: pool.submit(time.sleep, 0.002).result()}
        result = drive(Tickets, {**members, "guard": lambda self: EARLY_LOCK}, schedules=10)
    assert (result.verdict, result.warnings) == ("accept", [])


@pytest.mark.slow
def test_a_class_may_keep_the_patched_clock(drive):
    def pause(self):
        clock = type("Clock", (), {"now": time.monotonic})()
        before = clock.now()
        assert not threading.Event().wait(0.5)
        assert clock.now() >= before + 0.5

    members = {"pause": pause, "guard": lambda self: EARLY_LOCK}
    assert drive(Tickets, members, schedules=10).verdict == "accept"


@pytest.mark.slow
def test_ctrl_c_stops_all_threads(drive):
    if threading.current_thread() is not threading.main_thread():
        pytest.skip("only the main thread gets signals")

    def interrupt(self):
        os.kill(os.getpid(), signal.SIGINT)
        while True:
            switch("spin")

    with pytest.raises(KeyboardInterrupt):
        drive(Tickets, {"pause": interrupt, "guard": lambda self: EARLY_LOCK})


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize(
    ("members", "options", "text"),
    [
        ({"Buy": lambda self, result: None}, {}, r"write `def Buy\(self\)`"),
        ({"switch_in": "shop"}, {}, "must be a list"),
        ({"switch_in": ["shop.py"], "guard": lambda self: EARLY_LOCK}, {}, "no imported module"),
        ({"clients": [lambda: switch_at(Tickets, "paws")]}, {}, "no attribute 'paws'"),
        ({"clients": [list]}, {}, "returns a context manager"),
        ({"allowed_errors": KeyError}, {}, "must be a tuple"),
        ({"blocking": ["Bye"]}, {}, "no such step"),
        ({"callers": "Client"}, {}, "no such sort"),
        ({"pause": lambda self: self.advance(1)}, {}, "event loop"),
        ({}, {"threads": 1}, "--threads"),
        ({}, {"threads": None}, "needs `threads`"),
        ({}, {"replay": ["Buy(true)"]}, "cannot be combined"),
    ],
)
def test_mistakes_are_refused(drive, members, options, text):
    with pytest.raises(spectrace.UsageError, match=text):
        drive(Tickets, members, **options)
