"""What a race test says of the things that it cannot schedule, and of failures that it doubts."""

import asyncio
import ctypes
import itertools
import mmap
import multiprocessing
import os
import random
import sqlite3
import subprocess
import sys
import threading
import time
from contextlib import closing, contextmanager, nullcontext
from contextvars import ContextVar
from os import replace as move
from types import ModuleType

import pytest

import spectrace
from spectrace.races.clients import celery_tasks
from spectrace.testing import Driver, DriverError, action
from spectrace.testing.concurrent import switch, switch_at

SPEC = """protocol tally
var n: 0..7 = 0
action Add
    n := (n + 1) % 8
action Read(result: 0..7)
    require result == n
"""
LOCK = threading.Lock()


class Tally(Driver):
    """It is right, and `work` is what each call does besides."""

    n = 0

    @action
    def Add(self):
        self.work()
        with LOCK:
            self.n += 1

    @action
    def Read(self):
        self.work()
        with LOCK:
            return self.n % 8

    def work(self):
        pass

    def observe(self):
        return {"n": self.n % 8}


@pytest.fixture(scope="module")
def drive(tmp_path_factory):
    file = tmp_path_factory.mktemp("unscheduled") / "tally.spec"
    file.write_text(SPEC)
    spec = spectrace.bind(file)

    def drive(schedules=18, strict=False, **members):
        driver = type("Tally", (Tally,), members, spec=spec)
        options = {"threads": 2, "depth": 1, "saved": False, "shrink": False, "step_timeout": 60}
        return spectrace.drive(driver, schedules=schedules, strict=strict, **options)

    return drive


def list_entries(result):
    return {f"{entry.kind}:{entry.subject}" for entry in result.not_checked} - {"switch:lines"}


# lines


@pytest.mark.slow
def test_strict_needs_the_lines_to_be_switched_or_declared(drive):
    assert drive(strict=True).exit == 0
    few = {"strict": True, "schedules": 3}  # none of them traces accesses
    assert "lines" in [x.subject for x in drive(**few).not_checked if not x.is_excused]
    assert "lines" not in [
        x.subject for x in drive(**few, not_checked=["lines"]).not_checked if not x.is_excused
    ]
    assert drive(strict=True, switch_in=[__name__], Add=add_atomically).exit == 0


@pytest.mark.slow
def test_an_action_that_was_never_taken_asks_for_more_schedules(tmp_path):
    (tmp_path / "idle.spec").write_text(SPEC + "action Reset\n    require n == 7\n    n := 0\n")
    members = {"Reset": action("Reset")(lambda self: None), "preconditions": ["Reset"]}
    driver = type("Tally", (Tally,), members, spec=spectrace.bind(tmp_path / "idle.spec"))
    result = spectrace.drive(driver, threads=2, schedules=1, depth=1, saved=False, step_timeout=60)
    assert "more `schedules`" in next(x.remedy for x in result.not_checked if x.subject == "Reset")


@pytest.mark.verdict
@pytest.mark.parametrize(("actions", "is_traced"), [("A", True), ("ABCDEF", False)])
def test_calls_without_a_switch_pass_only_if_all_their_pairs_were_traced(
    tmp_path, actions, is_traced
):
    text = "".join(f"action {name}(result: bool)\n    require result\n" for name in actions)
    (tmp_path / "plain.spec").write_text(f"protocol plain\nvar n: 0..1 = 0\n{text}")
    members = {name: action(name)(lambda self: True) for name in actions}
    driver = type("Plain", (Driver,), members, spec=spectrace.bind(tmp_path / "plain.spec"))
    with nullcontext() if is_traced else pytest.raises(DriverError, match="no calls could overlap"):
        assert not spectrace.drive(driver, threads=2, schedules=8, depth=1, saved=False).failure


@pytest.mark.verdict
@pytest.mark.parametrize("seed", [2, 3])
def test_each_traced_access_is_preempted_once(tmp_path, seed):
    def add(self):
        with LOCK:
            pass
        n = self.n
        self.n = n + 1

    (tmp_path / "tally.spec").write_text(SPEC.partition("action Read")[0])
    members = {"n": 0, "Add": action("Add")(add), "observe": Tally.observe}
    driver = type("Tally", (Driver,), members, spec=spectrace.bind(tmp_path / "tally.spec"))
    options = {"threads": 2, "depth": 1, "saved": False, "shrink": False}
    assert spectrace.drive(driver, schedules=24, seed=seed, **options).verdict == "reject"


def add_atomically(self):
    with LOCK:
        self.n = self.n + 1


@pytest.mark.slow
def test_a_module_that_runs_and_is_not_in_switch_in_is_listed(drive, tmp_path):
    helper = {"__name__": "helper"}
    exec(compile("def run(): pass", str(tmp_path / "helper.py"), "exec"), helper)
    result = drive(switch_in=[__name__], work=lambda self: helper["run"]())
    assert list_entries(result) == {"switch:lines:helper"}


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("uses_thread", [False, True])
def test_an_async_driver_lacks_lines_only_if_it_uses_a_thread(drive, uses_thread, monkeypatch):
    monkeypatch.setattr("spectrace.races.runner.TRACED_SHARE", 0)

    async def add(self):
        await (asyncio.to_thread(switch, "job") if uses_thread else asyncio.sleep(0))
        self.n += 1

    assert ("no switches at lines" in str(drive(Add=add))) == uses_thread


@pytest.mark.slow
def test_a_worker_that_only_runs_jobs_has_no_rows(drive):
    async def add(self):
        n = self.n
        await asyncio.to_thread(int)
        self.n = n + 1

    assert {entry.thread for entry in drive(60, Add=add).lanes} == {"thread 1", "thread 2"}


# native code


def write_in_thread(write):
    thread = threading.Thread(target=write)
    thread.start()
    thread.join()


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="needs Linux")
@pytest.mark.parametrize("route", [lambda write: write(), write_in_thread])
def test_a_write_that_no_patch_sees_is_listed(drive, tmp_path, route):
    with open(tmp_path / "raw", "wb", buffering=0) as file:
        bound = [file.write]  # it was bound before the run, like a method of a native client
        assert list_entries(drive(work=lambda self: route(lambda: bound[0](b"x")))) == {"io:native"}
        assert not list_entries(drive(work=lambda self: route(lambda: file.write(b"x"))))


@pytest.mark.slow
def test_native_code_that_no_profiler_sees_is_listed_unless_it_is_one_step(drive):
    class Client:
        library = ctypes.CDLL(None)

        def ask(self):
            self.library.getpid()

    members = {"work": lambda self: Client().ask()}
    assert list_entries(drive(**members)) == {"switch:ctypes"}
    assert not list_entries(drive(**members, clients=[lambda: switch_at(Client, "ask")]))


@pytest.mark.mostly_slow(every=2)
@pytest.mark.filterwarnings("ignore:unclosed database")
@pytest.mark.parametrize("journal", ["delete", "wal"])
def test_output_and_databases_are_no_native_writes(drive, tmp_path, journal):
    def work(self):
        print("adding", flush=True)
        db = sqlite3.connect(tmp_path / "db", timeout=600)  # nobody closes it
        db.execute("pragma synchronous = off")
        with db:
            db.execute("insert into t values (1)")

    with closing(sqlite3.connect(tmp_path / "db")) as db:
        db.executescript(f"pragma journal_mode = {journal}; create table t(x)")
    assert not list_entries(drive(work=work))


@pytest.mark.slow
def test_a_map_that_a_call_makes_is_a_limit(drive):
    def work(self):
        with mmap.mmap(-1, 1) as memory:
            memory[0] = 1

    assert "uses `mmap`" in drive(work=work).reason


@pytest.mark.slow
def test_a_function_of_os_switches_under_any_name(drive, tmp_path):
    def add(self):
        n = self.n
        move(tmp_path / "one", tmp_path / "one")
        self.n = n + 1

    (tmp_path / "one").touch()
    assert drive(60, Add=add).verdict == "reject"
    assert move is os.replace


# child processes


def echo(requests, answers):
    while requests():
        answers()


@contextmanager
def starting_worker(kind):
    """Yields a function that has a child, which is older than the run, do one job."""
    context = multiprocessing.get_context("fork")
    if kind == "popen":
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as child:
            yield lambda: (child.stdin.write(b"x"), child.stdin.flush(), child.stdout.read(1))
    elif kind in ("map", "imap"):
        with context.Pool(1) as pool:
            yield lambda: list(getattr(pool, kind)(abs, [1, 2]))
    else:
        ours, theirs = context.Pipe()
        jobs = context.SimpleQueue()
        receive, send = (
            (jobs.get, lambda x: jobs.put(x)) if kind == "queue" else (theirs.recv, ours.send)
        )
        child = context.Process(target=echo, args=[receive, lambda: theirs.send(1)], daemon=True)
        child.start()
        with ours, theirs, closing(jobs):
            yield lambda: (send(True), ours.recv())
            send(False)
            child.join()


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
@pytest.mark.parametrize("kind", ["popen", "map", "imap", "pipe", "queue"])
def test_work_for_an_older_child_is_listed_and_must_not_overlap(drive, kind):
    def work_alone(self):
        with LOCK:
            job()

    with starting_worker(kind) as job:
        alone = drive(work=work_alone)
        assert alone.verdict == "accept", alone
        assert [name for name in list_entries(alone) if name.startswith("io:process:")], alone
        assert "child process" in drive(work=lambda self: job()).reason


@pytest.mark.slow
def test_a_pipe_within_the_process_is_not_listed(drive):
    def work(self):
        os.write(writer, b"x")
        os.read(reader, 1)

    reader, writer = os.pipe()
    with open(reader), open(writer, "w"), starting_worker("popen"):
        result = drive(work=work)
    assert result.verdict == "accept" and not list_entries(result), result


# work after a response


def make_application(is_late):
    starlette = pytest.importorskip("starlette.responses")
    from starlette.background import BackgroundTask

    def make(driver):
        def add():
            driver.n += 1

        async def application(scope, receive, send):
            if not is_late:
                add()
            later = BackgroundTask(add) if is_late else None
            await starlette.Response(background=later)(scope, receive, send)

        return application

    return make


@pytest.mark.slow
@pytest.mark.parametrize("is_late", [False, True])
def test_a_call_ends_with_its_response(drive, is_late):
    httpx = pytest.importorskip("httpx")
    make = make_application(is_late)

    async def add(self):
        await asyncio.sleep(0)
        async with httpx.AsyncClient(transport=httpx.ASGITransport(make(self))) as client:
            await client.post("http://test/")

    result = drive(120 if is_late else 18, Add=add)
    assert result.verdict == ("reject" if is_late else "accept"), result
    assert ("the response is complete" in str(result)) == is_late
    assert not list_entries(result)


@pytest.mark.slow
def test_a_call_that_goes_on_after_late_work_lists_it(drive):
    flask = pytest.importorskip("flask")
    application = flask.Flask("late")

    @application.post("/")
    def view():
        response = flask.Response()
        response.call_on_close(lambda: switch("send mail"))
        return response

    result = drive(work=lambda self: application.test_client().post("/").close())
    assert result.verdict == "accept", result
    assert list_entries(result) == {"order:after_response:Add", "order:after_response:Read"}


# failures


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("statement", ["sleep", "SETEX key 1"])
def test_a_failure_that_does_not_repeat_is_kept(drive, statement):
    calls = itertools.count()

    def work(self):
        switch(statement)
        time.sleep(1000)
        assert next(calls) != 9, "the tenth call"

    result = drive(work=work)
    assert result.verdict != "accept" and "the tenth call" in str(result), result
    assert result.lanes


@pytest.mark.slow
def test_a_file_is_new_when_it_is_written_however_much_time_was_skipped(drive, tmp_path):
    def work(self):
        with LOCK:
            time.sleep(1000)
            assert time.time() - (tmp_path / "older").stat().st_mtime > 900
            (tmp_path / "fresh").write_text("x")
            assert abs(time.time() - os.path.getmtime(tmp_path / "fresh")) < 900

    (tmp_path / "older").touch()
    result = drive(work=work)
    assert result.verdict == "accept" and not list_entries(result), result


@pytest.mark.slow
def test_the_date_stays_ahead_for_code_that_remembers_it(drive):
    seen = [0.0]

    def work(self):
        with LOCK:
            assert time.time() > seen[0] - 900
            time.sleep(1000)
            seen[0] = time.time()

    result = drive(work=work)
    assert result.verdict == "accept" and list_entries(result) == {"clock:date"}, result


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("method", ["setup", "work"])
def test_random_keys_that_collide_are_an_error_of_the_driver(drive, method):
    keys = set()

    def insert(self):
        key = random.getrandbits(64)
        assert key not in keys
        keys.add(key)

    with pytest.raises(DriverError, match="`random` gives the same values"):
        drive(**{method: insert})


@pytest.mark.slow
def test_a_bug_that_needs_a_random_value_is_a_failure(drive):
    def work(self):
        assert random.random() < 0.7

    assert drive(60, work=work).verdict == "reject"


@pytest.mark.slow
def test_a_failure_without_overlap_names_the_empty_context(drive):
    tenant = ContextVar("tenant")
    result = drive(setup=lambda self: tenant.set("a"), work=lambda self: tenant.get())
    assert result.verdict == "reject" and "empty context" in result.warnings[0]


@pytest.mark.slow
def test_each_thread_has_its_own_flag_for_a_task_of_celery(drive):
    module = ModuleType("result")
    module.task_join_will_block = lambda: False
    module._set_task_join_will_block = pytest.fail

    def work(self):
        assert not module.task_join_will_block()
        module._set_task_join_will_block(True)
        switch("task")
        assert module.task_join_will_block()
        module._set_task_join_will_block(False)

    assert drive(work=work, clients=[lambda: celery_tasks.patch(module)]).verdict == "accept"


# afterwards

AFTERWARDS = """
import builtins, dis, sys, threading, spectrace
from concurrent.futures import ThreadPoolExecutor
from spectrace.testing import Driver, action

def get_hooks():
    return sys.getprofile(), sys.gettrace()

class Tally(Driver, spec="tally.spec"):
    n, lock, switch_in, skip = 0, threading.Lock(), ["__main__"], ["Read"]

    @action
    def Add(self):
        pool.submit(get_hooks).result()
        with self.lock:
            self.n += 1

    def observe(self):
        return {"n": self.n % 8}

events = []
sys.addaudithook(lambda event, _: event == "sys.addaudithook" and events.append(event))
pool, original = ThreadPoolExecutor(1), open
pool.submit(int).result()
assert spectrace.drive(Tally, threads=2, schedules=2, saved=False).verdict == "accept"
assert get_hooks() == pool.submit(get_hooks).result() == (None, None)
assert not events and builtins.open is original
assert not [x for x in dis.get_instructions(get_hooks, adaptive=True) if "INSTRUMENTED" in x.opname]
"""


@pytest.mark.slow
def test_a_run_leaves_no_hook_behind(tmp_path):
    (tmp_path / "tally.spec").write_text(SPEC)
    (tmp_path / "program.py").write_text(AFTERWARDS)
    subprocess.run([sys.executable, "program.py"], cwd=tmp_path, check=True, timeout=300)


# CPUs


@pytest.mark.slow
@pytest.mark.skipif(not hasattr(os, "sched_getaffinity"), reason="threads are pinned on Linux")
def test_the_code_keeps_all_its_cpus(drive):
    cpus = os.sched_getaffinity(0)
    seen = []

    def look():
        seen.append(os.sched_getaffinity(0))

    def work(self):
        look()
        helper = threading.Thread(target=look)
        helper.start()
        helper.join()
        look()

    assert drive(work=work, teardown=lambda self: look()).verdict == "accept"
    look()
    assert len(seen) > 100
    assert all(each == cpus for each in seen)
