"""Overlapping calls with event loops, older threads, sockets, files, processes and clocks."""

import _thread
import asyncio
import copy
import dis
import fcntl
import logging
import mmap
import multiprocessing
import os
import queue
import socket
import socketserver
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, nullcontext, suppress
from datetime import UTC, datetime
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler

import pytest

import spectrace
from spectrace.drivers.aio.watchdog import Interrupted, Watchdog, deferring_interrupt
from spectrace.testing import Driver, DriverError, action
from spectrace.testing.concurrent import Stop, on_exit, switch, switch_at

SPEC = "protocol counter\nvar n: 0..7 = 0\naction Add\n    n := (n + 1) % 8\n"
LOCK = threading.Lock()
ASYNC_LOCK = asyncio.Lock()


class Counter(Driver):
    n = 0
    guard = nullcontext

    def add(self):
        n = self.n
        switch("add")
        self.n = n + 1

    def add_guarded(self):
        with self.guard():
            self.add()

    @action
    def Add(self):
        self.add_guarded()

    def observe(self):
        return {"n": self.n % 8}


def locked(self):
    return LOCK


@pytest.fixture(scope="module")
def drive(tmp_path_factory):
    file = tmp_path_factory.mktemp("outside") / "counter.spec"
    file.write_text(SPEC)
    spec = spectrace.bind(file)

    def drive(schedules=8, step_timeout=30, **members):
        driver = type("Counter", (Counter,), members, spec=spec)
        options = {"threads": 2, "depth": 1, "saved": False, "shrink": False}
        return spectrace.drive(driver, schedules=schedules, step_timeout=step_timeout, **options)

    return drive


@pytest.fixture(autouse=True)
def without_tracing(monkeypatch):
    """These tests are about other switches than those at accesses to memory."""
    monkeypatch.setattr("spectrace.races.runner.TRACED_SHARE", 0)


@pytest.fixture
def check_race(drive):
    """The update is lost without the guard, and not with it."""

    def check(guard=locked, **members):
        racy = drive(100, **members)
        assert "`n` differs" in str(racy), racy
        fixed = drive(guard=guard, **members)
        assert fixed.verdict == "accept", fixed
        return racy

    return check


# event loops and threads


def add_below_own_loop(self):
    asyncio.run(asyncio.to_thread(self.add_guarded))


async def add_in_thread(self):
    await asyncio.to_thread(self.add_guarded)


@pytest.mark.slow
@pytest.mark.parametrize("add", [add_below_own_loop, add_in_thread])
def test_loops_and_pools_mix(drive, check_race, add):
    assert check_race(Add=add).lanes == drive(100, Add=add).lanes


@pytest.mark.slow
def test_a_loop_from_before_the_run_is_scheduled_and_released(check_race):
    def run(coroutine):
        return asyncio.run_coroutine_threadsafe(coroutine, loop).result(60)

    async def add(self):
        await asyncio.sleep(3)
        await add_in_thread(self)

    with closing(asyncio.new_event_loop()) as loop:
        thread = threading.Thread(target=loop.run_forever, daemon=True)
        thread.start()
        run(asyncio.sleep(0))
        check_race(Add=lambda self: run(add(self)))
        assert run(asyncio.sleep(0.001, "awake")) == "awake"
        loop.call_soon_threadsafe(loop.stop)
        thread.join()


@pytest.mark.slow
def test_workers_from_before_the_run_are_scheduled_and_released(check_race):
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(threading.Barrier(2).wait, [60, 60]))
        check_race(Add=lambda self: pool.submit(self.add_guarded).result())
        assert pool.submit(int).result(60) == 0


@pytest.mark.slow
def test_a_worker_that_starts_only_once_is_a_limit(drive):
    jobs, started = queue.Queue(), []

    def serve():
        while True:
            jobs.get()()

    def add(self):
        if not started:
            started.append(threading.Thread(target=serve, name="mailer"))
            started[0].start()
        jobs.put(self.add)

    assert "needs `mailer`" in drive(Add=add).reason


@pytest.mark.slow
def test_a_lock_of_a_module_serves_many_runs(check_race):
    async def add(self):
        async with self.guard():
            n = self.n
            await asyncio.sleep(0.1)
            self.n = n + 1

    for _ in range(2):
        check_race(lambda self: ASYNC_LOCK, Add=add)


@pytest.mark.slow
def test_callbacks_and_equal_timers_keep_their_order(drive):
    posted, run = [], []

    async def add(self):
        for delay in (0, 0.1):
            posted.append(token := (delay, len(posted)))
            await asyncio.sleep(delay)
            run.append(token)
        self.n += 1

    assert drive(20, Add=add).verdict == "accept"
    assert sorted(run, key=lambda token: token[0]) == sorted(posted)


@pytest.mark.slow
def test_the_controls_of_async_drivers_work(drive):
    async def fail():
        await asyncio.sleep(6)
        raise AssertionError

    def setup(self):
        self.patch_time()
        self.spawn(fail(), "cancelled")
        with self.running_as("killed"):
            self.spawn(fail())
        self.advance(5)
        self.cancel("cancelled")
        self.kill("killed")

    async def add(self):
        await asyncio.sleep(2)
        self.n += self.now() >= 7

    result = drive(setup=setup, Add=add)
    assert result.verdict == "accept", result


@pytest.mark.slow
def test_an_error_of_a_task_that_nobody_awaits_fails(drive):
    async def add(self):
        self.spawn(asyncio.sleep("long"))
        self.n += 1

    assert "TypeError" in drive(Add=add).failure.text


@pytest.mark.parametrize(
    ("begin", "verdict"), [("select 1", "inconclusive"), ("begin immediate", "accept")]
)
@pytest.mark.slow
def test_blocking_statements_of_an_async_action_also_overlap(drive, tmp_path, begin, verdict):
    async def add(self):
        with closing(sqlite3.connect(tmp_path / "db")) as db:
            db.execute(begin)
            self.add()

    assert drive(48, Add=add).verdict == verdict


@pytest.mark.slow
def test_returning_waits_for_a_reader(drive, tmp_path):
    def run(sql):
        with closing(sqlite3.connect(tmp_path / "db", isolation_level=None)) as db:
            db.execute("pragma synchronous = off")
            return db.execute(sql).fetchall()

    def add(self):
        run("select * from t")
        rows = run("update t set x = x + 1 returning x")
        self.n += len(rows)

    run("create table t as select 0 as x")
    assert drive(30, Add=add).verdict == "accept"


# sockets


@contextmanager
def serving(handler):
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler) as server:
        thread = threading.Thread(target=server.serve_forever, args=[0.05])
        thread.start()
        try:
            yield server
        finally:
            server.shutdown()
            thread.join()


class Echo(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(self.rfile.readline()[5:])


def add_through_socket(self):
    with self.guard(), socket.create_connection(self.address, timeout=30) as connection:
        connection.sendall(b"ECHO %d\n" % self.n)
        self.n = int(connection.recv(10)) + 1


async def add_through_stream(self):
    async with self.guard():
        reader, writer = await asyncio.open_connection(*self.address)
        with closing(writer):
            writer.write(b"ECHO %d\n" % self.n)
            self.n = int(await asyncio.wait_for(reader.readline(), 30)) + 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("add", "lock"), [(add_through_socket, LOCK), (add_through_stream, ASYNC_LOCK)]
)
def test_any_client_switches_at_its_round_trips(check_race, add, lock):
    with serving(Echo) as server:
        assert "ECHO" in str(check_race(lambda _: lock, Add=add, address=server.server_address))


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize(("seconds", "verdict"), [(0.5, "reject"), (4, "accept")])
def test_the_timeout_of_a_blocking_socket_fires_or_is_listed(seconds, verdict):
    def ask(address):
        with socket.create_connection(address, timeout=seconds) as connection:
            connection.sendall(b"ECHO hello\n")
            connection.recv(10)

    with serving(Echo) as server:
        options = {"invariant": bool, "switch_in": [__name__], "schedules": 40, "saved": False}
        result = spectrace.race(lambda: server.server_address, ask, ask, **options)
    assert result.verdict == verdict, result
    assert "times out" in str(result) or "the timeout at" in str(result.warnings)


@pytest.mark.slow
def test_a_server_that_never_answers_is_a_limit(drive):
    with socket.create_server(("127.0.0.1", 0)) as server:
        result = drive(Add=add_through_socket, address=server.getsockname(), step_timeout=0.5)
    assert result.verdict == "inconclusive" and "in `Add`" in result.reason, result


class Web(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.counter.add_guarded()
        self.send_response_only(204)
        self.end_headers()


def post(self):
    self.server.counter = self
    with closing(HTTPConnection(*self.server.server_address)) as connection:
        connection.request("POST", "/add", "body")
        connection.getresponse()


@pytest.mark.slow
def test_a_web_server_has_to_be_started_in_setup(drive, check_race):
    def setup(self):
        self.serving = serving(Web)
        self.server = self.serving.__enter__()

    check_race(setup=setup, Add=post, teardown=lambda self: self.serving.__exit__(None, None, None))
    with serving(Web) as server:
        members = {"server": server, "Add": lambda self: post(self), "guard": locked}
        assert "sends `POST /add`" in drive(**members).reason
        clients = [lambda: switch_at(sys.modules[__name__], "post")]
        assert drive(clients=clients, **members).verdict == "accept"


# files and processes


@contextmanager
def flocked(self):
    with open(self.file.with_suffix(".lock"), "w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


@contextmanager
def with_lock_file(self):
    while True:
        with suppress(FileExistsError):
            os.close(os.open(self.file.with_suffix(".lock"), os.O_CREAT | os.O_EXCL))
            break
        time.sleep(0.01)
    yield
    self.file.with_suffix(".lock").unlink()


@pytest.mark.slow
@pytest.mark.parametrize(("guard", "buffering"), [(flocked, -1), (with_lock_file, 0)])
def test_files_and_their_locks_switch(check_race, tmp_path, guard, buffering):
    def add(self):
        with open(self.file, "r+b", buffering) as file:
            self.n = file.read()[0] + 1
            file.seek(0)
            file.write(bytes([self.n]))

    check_race(guard, add=add, file=tmp_path / "n", setup=lambda self: self.file.write_text("\0"))


@pytest.mark.slow
@pytest.mark.parametrize("is_buffered", [False, True])
def test_a_file_that_was_opened_before_the_run_switches(check_race, is_buffered):
    def write(n):
        if is_buffered:
            file.write(bytes([n]))
            file.seek(0)
        else:
            os.pwrite(file.fileno(), bytes([n]), 0)

    def add(self):
        self.n = os.pread(file.fileno(), 1, 0)[0] + 1
        write(self.n)

    with tempfile.TemporaryFile() as file:
        check_race(add=add, setup=lambda self: write(0))


@pytest.mark.slow
def test_the_status_of_a_changed_file_switches(check_race, tmp_path):
    def add(self):
        assert os.stat in os.supports_follow_symlinks
        self.n += os.path.getsize(tmp_path / "one")

    check_race(add=add, setup=lambda self: (tmp_path / "one").write_text("1"))


@pytest.mark.slow
def test_iterating_over_a_cursor_switches(check_race):
    def add(self):
        with closing(sqlite3.connect(":memory:")) as connection:
            connection.row_factory = sqlite3.Row
            cursor = connection.execute("select 1 as one")
            self.n += next(cursor)["one"]

    check_race(add=add)


@pytest.mark.slow
def test_shared_memory_needs_switches_at_lines(drive):
    def add(self):
        self.memory[0] = self.n = self.n + 1

    with mmap.mmap(-1, 1) as memory:
        members = {"add": add, "guard": locked, "memory": memory}
        assert "uses `mmap`" in drive(**members).reason
        assert drive(**members, switch_in=[__name__]).verdict == "accept"


@pytest.mark.slow
def test_a_pipe_of_multiprocessing_switches(check_race):
    def add(self):
        ours, theirs = multiprocessing.Pipe()
        with ours, theirs:
            ours.send(self.n)
            self.n = theirs.recv() + 1

    check_race(add=add)


@pytest.mark.slow
def test_a_raw_thread_is_scheduled(check_race):
    def add(self):
        done = threading.Event()
        _thread.start_new_thread(lambda: (self.add_guarded(), done.set()), ())
        done.wait()

    check_race(Add=add)


@pytest.mark.slow
def test_a_client_may_read_its_answers_in_a_thread(drive):
    def echo():
        while data := theirs.recv(1):
            time.sleep(0.01)
            theirs.send(data)

    def read():
        while True:
            answers.put(ours.recv(1))

    def add(self):
        ours.send(b"x")
        self.n += answers.get(timeout=60) == b"x"

    def setup(self):
        threading.Thread(target=read).start()

    answers = queue.Queue()
    with socket.create_server(("127.0.0.1", 0)) as listener:
        ours = socket.create_connection(listener.getsockname())
        with listener.accept()[0] as theirs, ThreadPoolExecutor(1) as server, ours:
            server.submit(echo)
            result = drive(4, add=add, guard=locked, setup=setup)
    assert result.verdict == "accept", result


@pytest.mark.slow
def test_a_lock_of_multiprocessing_is_scheduled(check_race):
    lock = multiprocessing.get_context("fork").Lock()

    @contextmanager
    def guard(self):
        with lock:
            pass
        lock.acquire()
        yield
        lock.release()

    check_race(guard)


@pytest.mark.slow
def test_logging_imports_and_resources_are_no_switch(drive, tmp_path, monkeypatch):
    (tmp_path / "late.py").write_text("import threading\nwith threading.Lock(): pass")
    monkeypatch.syspath_prepend(tmp_path)

    def add(self):
        del sys.modules[__import__("late").__name__]
        handler.handle(logging.makeLogRecord({"msg": (tmp_path / "late.py").read_text()}))
        self.n += 1

    handler = logging.FileHandler(tmp_path / "log", delay=True)
    with closing(handler), pytest.raises(DriverError, match="no calls could overlap"):
        drive(add=add)


@pytest.mark.slow
def test_child_processes_that_may_overlap_are_a_limit(drive):
    def add(self):
        subprocess.run(["sleep", "0.01"], timeout=30, check=True)
        self.n += 1

    assert drive(4, add=add, guard=locked).verdict == "accept"
    assert "runs `sleep 0.01` in a child process" in drive(4, add=add).reason


@pytest.mark.slow
def test_a_pass_names_its_switches_and_native_extensions(drive):
    import numpy

    result = drive(guard=lambda self: numpy.zeros(1).size and LOCK)
    assert result.data()["extensions"] == ["numpy"]
    assert "switches at locks: test_outside_world.py" in str(result)


@pytest.mark.slow
def test_an_unknown_version_is_refused(drive, monkeypatch):
    monkeypatch.delattr(asyncio.BaseEventLoop, "_run_once")
    with pytest.raises(DriverError, match="has no `_run_once`"):
        drive()


@pytest.mark.slow
def test_an_unknown_opcode_of_raise_is_named(drive, monkeypatch):
    others = {name: code for name, code in dis.opmap.items() if name != "RAISE_VARARGS"}
    monkeypatch.setattr(dis, "opmap", others)
    with pytest.raises(DriverError, match="no opcode `RAISE_VARARGS`"):
        drive(observe=Driver.observe)


@pytest.mark.slow
def test_a_stop_that_arrives_late_is_not_printed(drive, monkeypatch):
    def stop():
        raise Stop

    def guard(self):
        on_exit("late", stop)
        return LOCK

    printed = []
    monkeypatch.setattr(threading, "excepthook", printed.append)
    assert drive(guard=guard).verdict == "accept" and not printed


# time


def test_an_interrupt_can_be_deferred():
    has_finished = False
    with Watchdog(0.01) as watchdog, pytest.raises(Interrupted), deferring_interrupt():
        watchdog.call = watchdog.late_call = 1
        watchdog._on_signal(0, None)
        watchdog.call, has_finished = 0, True
    assert has_finished


@pytest.mark.slow
def test_the_time_limit_applies_with_frozen_clocks(tmp_path, monkeypatch):
    (tmp_path / "counter.spec").write_text(SPEC)
    driver = type("Frozen", (Counter,), {"guard": locked}, spec=tmp_path / "counter.spec")
    monkeypatch.setattr(time, "perf_counter", lambda: 1.0)
    assert spectrace.drive(driver, threads=2, time_limit=0.001, saved=False).stopped_by == "time"


@pytest.mark.verdict
@pytest.mark.slow
def test_all_clocks_agree_and_never_go_back(drive):
    clocks = [lambda: time.monotonic_ns() / 1e9, lambda: time.mktime(time.localtime())]
    clocks.append(lambda: datetime.now(UTC).timestamp())
    readings = [[clock() for clock in clocks]]

    def add(self):
        time.sleep(1000)
        readings.append([clock() for clock in clocks])
        assert all(now > before + 998 for before, now in zip(*readings[-2:]))
        self.n += 1

    assert drive(add=add, guard=locked).verdict == "accept"


@pytest.mark.slow
def test_clocks_that_were_kept_before_the_run_follow_and_are_restored(drive):
    from time import monotonic as now
    from time import sleep as pause

    class Cache:
        shared = time.time

        def __init__(self):
            self.own = time.time

        def list_clocks(self, default=time.monotonic, *, keyword=time.perf_counter):
            return [now, default, keyword, self.own, self.shared, copy.deepcopy(time.time)]

    def add(self):
        readings = [(clock, clock()) for clock in cache.list_clocks()]
        pause(1000)
        self.n += all(clock() > before + 999 for clock, before in readings)

    cache = Cache()
    originals = cache.list_clocks()
    assert drive(add=add).verdict == "accept"
    assert cache.list_clocks() == originals


@pytest.mark.slow
def test_earlier_schedules_let_no_token_expire(drive):
    def add(self):
        time.sleep(1000)
        self.n += time.time() < expiry

    expiry = time.time() + 8000
    assert drive(add=add).verdict == "accept"


@pytest.mark.parametrize("sleeps", [[4], [0.1] * 40])
@pytest.mark.slow
def test_a_call_may_sleep_long_while_another_one_polls(drive, sleeps):
    @contextmanager
    def guard(self):
        while not LOCK.acquire(blocking=False):
            time.sleep(0.1)
        for seconds in sleeps:
            time.sleep(seconds)
        yield
        LOCK.release()

    assert drive(4, guard=guard).verdict == "accept"


def wait_for_timer(self):
    done = threading.Event()
    threading.Timer(3, done.set).start()
    done.wait()
    self.n += 1


async def wait_for_callback(self):
    done = asyncio.Event()
    asyncio.get_running_loop().call_later(3, done.set)
    await done.wait()
    self.n += 1


async def block_the_loop(self):
    await asyncio.sleep(0.1)
    wait_for_timer(self)


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("add", [wait_for_timer, wait_for_callback, block_the_loop])
def test_a_call_may_wait_for_a_timer(drive, add):
    assert drive(Add=add).verdict == "accept"


@pytest.mark.slow
def test_a_heartbeat_hides_no_lost_wake_up(drive):
    def beat():
        while True:
            time.sleep(1)

    def add(self):
        threading.Event().wait(5)
        self.n += 1

    result = drive(add=add, setup=lambda self: threading.Thread(target=beat).start())
    assert "stays waiting" in result.failure.text


PROGRAM = """
import asyncio, queue, threading, spectrace
from spectrace.testing import Driver, action

def serve(jobs):
    while True:
        try:
            jobs.get()
        except BaseException:
            pass

class Counter(Driver, spec="counter.spec"):
    n, lock, switch_in = 0, threading.Lock(), ["__main__"]

    def setup(self):
        threading.Thread(target=serve, args=[queue.Queue()]).start()

    def add(self):
        with self.lock:
            self.n += 1

    @action
    async def Add(self):
        await asyncio.to_thread(self.add)

    def observe(self):
        return {"n": self.n % 8}

result = spectrace.drive(Counter, threads=2, schedules=8, saved=False)
print(result.verdict, result.switches, result.switched_at, result.warnings)
"""


@pytest.mark.slow
def test_coverage_changes_nothing_and_a_stubborn_thread_is_left_asleep(tmp_path):
    def run(*words):
        return subprocess.check_output([sys.executable, *words], cwd=tmp_path, text=True)

    (tmp_path / "counter.spec").write_text(SPEC)
    (tmp_path / "program.py").write_text(PROGRAM)
    plain = run("program.py")
    assert plain.startswith("accept") and "left asleep" in plain
    assert run("-m", "coverage", "run", "--source=.", "program.py") == plain
    assert run("-m", "coverage", "report", "--format=total") == "100\n"
