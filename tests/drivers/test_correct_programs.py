"""A random program that is correct on asyncio's own loop passes when the code leads.

This is the converse of test_real_loop.py. No assertion needs a fast machine.
"""

import asyncio
import calendar
import os
import random
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial

import pytest
from tiers import chunks

import spectrace
from spectrace.drivers.aio import clock, runtime
from spectrace.drivers.aio.file_clock import REAL
from spectrace.drivers.leading import recovery
from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
SPEC = """protocol calls
var begun: 0..2 = 0
var ended: 0..2 = 0
action Call
    require begun < 2
    begun += 1
invariant Sane: ended <= begun
liveness Ends: eventually always ended == begun
"""
IMPORTED = time.time()
STARTED = time.monotonic()
RESOLUTION = time.get_clock_info("monotonic").resolution + 1e-9


@dataclass
class Stamps:
    local: datetime = field(default_factory=datetime.now)
    aware: datetime = field(default_factory=partial(datetime.now, UTC))


def read_in_thread(read):
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(read).result()


def read_sqlite(folder):
    with closing(sqlite3.connect(":memory:")) as db:
        return int(db.execute("SELECT strftime('%s', 'now')").fetchone()[0])


def read_file_time(folder):
    (folder / "stamp").write_text("x")
    return os.path.getmtime(folder / "stamp")


def read_touched_time(folder):
    (folder / "touched").touch()
    return (folder / "touched").stat().st_mtime_ns / 1e9


def read_created_time(folder):
    (folder / "created").unlink(missing_ok=True)
    (folder / "created").touch()
    return (folder / "created").stat().st_mtime


def read_log_time(folder):
    with (folder / "log").open("a") as log:
        print("x", file=log)
    return (folder / "log").stat().st_mtime


def read_lock_time(folder):
    (folder / "lock").unlink(missing_ok=True)
    os.close(os.open(folder / "lock", os.O_CREAT | os.O_EXCL))
    return (folder / "lock").stat().st_mtime


DATES = {
    "time": lambda _: time.time(),
    "stored": lambda _: Stamps().local.timestamp(),
    "partial": lambda _: Stamps().aware.timestamp(),
    "gmtime": lambda _: calendar.timegm(time.gmtime()),
    "strftime": lambda _: datetime.fromisoformat(time.strftime("%Y-%m-%d %H:%M:%S")).timestamp(),
    "thread": lambda _: read_in_thread(datetime.now).timestamp(),
    "file": read_file_time,
    "touched": read_touched_time,
    "created": read_created_time,
    "log": read_log_time,
    "lock": read_lock_time,
    "sqlite": read_sqlite,
    "sqlite in a thread": lambda folder: read_in_thread(partial(read_sqlite, folder)),
}
if hasattr(time, "clock_gettime"):
    DATES["gettime"] = lambda _: time.clock_gettime(time.CLOCK_REALTIME)


async def compare_dates(rng, folder):
    clocks = DATES | {"import": lambda _: IMPORTED}
    first, second = rng.choice(list(clocks)), rng.choice(list(DATES))
    earlier = clocks[first](folder)
    await asyncio.sleep(rng.choice([0, 0.002]))
    assert earlier < DATES[second](folder) + 1.1, (first, second)  # some have only whole seconds


async def measure_uptime(rng, folder):
    clocks = [time.monotonic, partial(read_in_thread, time.monotonic)]
    readings = [STARTED, *(read() for read in rng.choices(clocks, k=4))]
    assert readings == sorted(readings)


async def mix_with_loop(rng, folder):
    loop = asyncio.get_running_loop()
    first, second = rng.choices([loop.time, time.monotonic], k=2)
    due = first() + 0.002
    timer = loop.call_at(due, (woken := asyncio.Event()).set)
    assert timer.when() == due
    await woken.wait()
    assert second() >= due - RESOLUTION
    assert first() <= second() <= first()


async def measure_sleep(rng, folder):
    def measure():
        began = time.monotonic()
        time.sleep(0.002)
        return time.monotonic() - began

    assert (read_in_thread(measure) if rng.random() < 0.5 else measure()) > 0.0019 - RESOLUTION


async def poll_thread(rng, folder):
    (worker := threading.Timer(0.003, bool)).start()
    pause = asyncio.sleep if rng.random() < 0.5 else None
    for _ in range(20):
        time.monotonic()
        await pause(0.25) if pause else time.sleep(0.25)
        if not worker.is_alive():  # not before the pause, or real time would decide the steps
            return
    raise TimeoutError("the worker is late")


async def measure_wait(rng, folder):
    waits = [
        partial(threading.Event().wait, 0.002),
        partial(read_in_thread, partial(time.sleep, 0.002)),
    ]
    began = time.monotonic()
    rng.choice(waits)()
    assert time.monotonic() - began > 0.0019 - RESOLUTION


async def keep_file_time(rng, folder):
    stamp = read_file_time(folder)
    if rng.random() < 0.5:
        os.utime(folder / "stamp", (stamp := 10**9, stamp))
    time.sleep(0.002)
    assert os.path.getmtime(folder / "stamp") == stamp


async def run_program(seed, folder, operations):
    rng = random.Random(seed)
    for operation in rng.choices(operations, k=3):
        await operation(rng, folder)


def drive(program, folder, prepare=id, **options):
    (spec := folder / "calls.spec").write_text(SPEC)

    class Calls(Driver, spec=spec):
        begun = ended = 0

        def setup(self):
            prepare(self)

        @action
        async def Call(self):
            self.begun += 1
            await program()
            self.ended += 1

        def observe(self):
            return {"begun": self.begun, "ended": self.ended}

    options = {"steps": 60, "saved": False, "shrink": False} | options
    return spectrace.drive(Calls, code_leads=True, strict=True, **options)


def compare(seeds, folder):
    operations = [compare_dates] * 5 + [measure_uptime, mix_with_loop] * 2
    operations += [measure_sleep, measure_wait, poll_thread, keep_file_time]
    for seed in seeds:
        program = partial(run_program, seed, folder, operations)
        asyncio.run(program())
        result = drive(program, folder)
        assert result.exit == 0, (seed, str(result))


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(10))
def test_what_passes_on_a_real_loop_passes(chunk, tmp_path):
    compare(range(chunk * 16, chunk * 16 + 16), tmp_path)


def test_one_small_program(tmp_path):
    compare([1], tmp_path)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", DATES)
def test_each_date_moves_with_the_others(name, tmp_path):
    async def program():
        began = DATES[name](tmp_path)
        await asyncio.sleep(3600)
        assert time.time() < DATES[name](tmp_path) + 1.1 < time.time() + 2.2
        assert DATES[name](tmp_path) - began > 3598

    assert (result := drive(program, tmp_path, steps=10)).exit == 0, result


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", DATES)
def test_a_date_moves_also_if_only_the_recovery_violates_an_invariant(name, tmp_path):
    drivers = []

    async def program():
        await asyncio.sleep(3600)
        if time.time() - DATES[name](tmp_path) > 1800:
            drivers[-1].ended = 1  # with this call, more have ended than begun

    result = drive(program, tmp_path, drivers.append, steps=20, depth=1)
    assert result.exit == 0, str(result)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["file", "created", "lock", "log", "sqlite"])
@pytest.mark.parametrize("is_stuck", [False, True])
def test_waiting_for_a_date_is_no_stall(name, is_stuck, tmp_path, monkeypatch):
    async def program():
        due = time.time() + 3600
        while DATES[name](tmp_path) < due or is_stuck:
            await asyncio.sleep(1000)

    monkeypatch.setattr(recovery, "MAX_POLLS", 10)
    result = drive(program, tmp_path, steps=20, depth=1)
    assert bool(result.stalls) == (result.exit != 0) == is_stuck, str(result)


def write_after(earlier, path, mode):
    """Writes until the coarse clock of the file system has ticked."""
    while True:
        with path.open(mode) as file:
            print("x", file=file)
        if REAL["mtime"](path.stat()) > REAL["mtime"](earlier.stat()):
            return


@pytest.mark.slow
@pytest.mark.parametrize(("waits", "mode"), [(False, "w"), (True, "w"), (True, "a")])
def test_moved_clocks_make_no_stale_file_fresh(waits, mode, tmp_path, monkeypatch):
    async def program():
        assert time.time()
        with (tmp_path / "log").open("a") as log:
            print("x", file=log)
        write_after(tmp_path / "log", tmp_path / "source", mode)
        await asyncio.sleep(1000)
        while os.path.getmtime(tmp_path / "log") < os.path.getmtime(tmp_path / "source"):
            assert waits
            await asyncio.sleep(1000)

    monkeypatch.setattr(recovery, "MAX_POLLS", 10)
    result = drive(program, tmp_path, steps=20, depth=1)
    assert result.stalls if waits else result.verdict == "reject", str(result)


@pytest.mark.slow
@pytest.mark.parametrize("is_faulty", [False, True])
def test_a_bug_behind_a_wait_for_a_file_is_found(is_faulty, tmp_path, monkeypatch):
    async def program():
        due = time.time() + 3600
        while read_file_time(tmp_path) < due:
            await asyncio.sleep(1000)
        assert not is_faulty

    monkeypatch.setattr(recovery, "MAX_POLLS", 10)
    result = drive(program, tmp_path, steps=1, depth=1)
    assert result.exit == (14 if is_faulty else 0), str(result)


def test_a_failure_of_the_recovery_shows_only_the_frames_of_the_code(tmp_path):
    async def program():
        await asyncio.sleep(3600)
        raise KeyError

    report = str(drive(program, tmp_path, steps=1, depth=1))
    assert "KeyError" in report and "judging.py" not in report


def test_a_file_is_fresh_for_code_that_reads_the_time_only_in_threads(tmp_path):
    async def program():
        await asyncio.sleep(3600)
        assert read_in_thread(lambda: time.time() - read_file_time(tmp_path)) < 1800

    assert (result := drive(program, tmp_path, steps=10)).exit == 0, result


@pytest.mark.slow
@pytest.mark.parametrize("waits", [False, True])
@pytest.mark.parametrize("name", ["file", "touched", "created", "lock", "log", "sqlite"])
def test_a_bug_that_needs_a_fresh_stamp_is_found(name, waits, tmp_path, monkeypatch):
    async def program():
        await asyncio.sleep(3600)
        while time.time() - DATES[name](tmp_path) < 1800:
            assert waits
            await asyncio.sleep(1000)

    monkeypatch.setattr(recovery, "MAX_POLLS", 10)
    result = drive(program, tmp_path, steps=40, depth=2)
    assert result.stalls if waits else result.verdict == "reject", str(result)


def test_a_file_ages_until_it_is_written_again(tmp_path):
    async def program():
        time.sleep(3600)
        with tempfile.NamedTemporaryFile(dir=tmp_path) as file:
            assert time.time() - os.fstat(file.fileno()).st_mtime < 1800
            time.sleep(3600)
            assert time.time() - os.fstat(file.fileno()).st_mtime > 3599
            os.utime(file.name, (5, 5))
            assert os.fstat(file.fileno()).st_mtime == 5

    assert (result := drive(program, tmp_path, steps=4)).exit == 0, result
    assert abs(read_file_time(tmp_path) - read_sqlite(tmp_path)) < 1800
    assert os.utime in os.supports_fd or sys.platform == "win32"


@pytest.mark.slow
def test_polling_lets_a_subprocess_run(tmp_path, monkeypatch):
    async def program():
        deadline = time.monotonic() + 60
        with subprocess.Popen([sys.executable, "-Sc", "pass"]) as child:
            while child.poll() is None:
                assert time.monotonic() < deadline
                time.sleep(10)

    monkeypatch.setattr(runtime, "THREAD_SECONDS", 60)
    assert (result := drive(program, tmp_path, steps=4)).exit == 0, result


@pytest.mark.slow
@pytest.mark.parametrize("seconds", [75, float("inf")])
def test_only_polling_without_a_deadline_is_a_stall(seconds, tmp_path):
    async def program():
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            await asyncio.sleep(0.01)

    result = drive(program, tmp_path, steps=10)
    assert bool(result.stalls) == (result.exit != 0) == (seconds > 75), result


@pytest.mark.slow
def test_a_failure_that_needs_a_pause_is_saved(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    async def program():
        stamps = vars(asyncio.get_running_loop()).setdefault("stamps", Stamps())
        assert (datetime.now() - stamps.local).total_seconds() < 500

    first, second = (drive(program, tmp_path, steps=900, saved=True, shrink=True) for _ in "12")
    assert first.verdict == second.verdict == "reject" and "time passes" in first.inputs
    assert second.inputs == first.inputs and second.found_by != first.found_by


@pytest.fixture
def _without_real_time(monkeypatch):
    monkeypatch.setattr(clock, "HEAD_START", 1000)


@pytest.fixture
def start_idle_thread():
    done = threading.Event()
    yield lambda _: threading.Thread(target=done.wait, daemon=True).start()
    done.set()


@pytest.mark.slow
@pytest.mark.usefixtures("_without_real_time")
@pytest.mark.parametrize("is_blocking", [False, True])
def test_a_sleep_shows_once_beside_an_idle_thread(is_blocking, start_idle_thread, tmp_path):
    shown = []

    async def program():
        loop = asyncio.get_running_loop()
        for _ in range(2):
            began, skipped = time.monotonic(), loop.now
            time.sleep(0.04) if is_blocking else await asyncio.sleep(0.04)
            assert loop.time() - began >= 0.04
            shown.append(time.monotonic() - began - (loop.now - skipped))

    assert (result := drive(program, tmp_path, start_idle_thread, steps=6)).exit == 0, result
    assert max(shown) < 0.001


@pytest.mark.slow
def test_many_sleeps_beside_an_idle_thread_are_no_hang(start_idle_thread, tmp_path, monkeypatch):
    monkeypatch.setattr(runtime, "THREAD_SECONDS", 0)

    async def program():
        for _ in range(250):
            time.sleep(0.05)

    assert (result := drive(program, tmp_path, start_idle_thread, steps=2)).exit == 0, result


@pytest.mark.slow
@pytest.mark.usefixtures("_without_real_time")
def test_a_seed_repeats_the_fractions_of_a_second(tmp_path):
    def read_fractions():
        async def program():
            await asyncio.sleep(0.3)
            fractions.append(time.time_ns() // 1000 % 10**6)

        fractions = []
        drive(program, tmp_path, steps=10)
        return fractions

    assert read_fractions() == read_fractions() != []


@pytest.mark.slow
def test_no_clock_lies_behind_the_real_one(tmp_path, monkeypatch):
    monkeypatch.setattr(clock, "HEAD_START", -2)  # as if the walk had taken long

    async def program():
        assert read_file_time(tmp_path) < time.time() + 0.1

    assert (result := drive(program, tmp_path, steps=2)).exit == 0, result


def test_no_walk_inherits_skipped_time(tmp_path):
    expires = time.monotonic() + 3600

    def check_token(_):
        assert time.monotonic() < expires

    result = drive(partial(asyncio.sleep, 7200), tmp_path, check_token, steps=20, depth=4)
    assert result.exit == 0, result


@pytest.mark.slow
@pytest.mark.parametrize("has_loop", [False, True])
def test_a_thread_keeps_its_deadline(has_loop, tmp_path, monkeypatch):
    def work():
        deadline = time.monotonic() + 30
        begun.set()
        time.sleep(0.02)
        assert time.monotonic() < deadline

    def run_loop():
        asyncio.run(asyncio.wait_for(wait_for_io(), 30))

    async def wait_for_io():
        begun.set()
        await asyncio.to_thread(time.sleep, 0.02)
        await asyncio.sleep(0.001)

    async def program():
        begun.clear()
        threading.Thread(target=run_loop if has_loop else work).start()
        begun.wait()
        await asyncio.sleep(60)

    begun = threading.Event()
    if has_loop:  # it may never end, and then nothing waits for it
        monkeypatch.setattr(runtime, "THREAD_SECONDS", 0)
    assert (result := drive(program, tmp_path, steps=6)).exit == 0, result


def test_patch_time_fixes_the_start_unless_a_clock_was_read(tmp_path):
    async def refresh():  # it skips the first refresh on a machine that has just booted
        assert time.monotonic() > 0.5

    def read_first(driver):
        stamp = time.time()
        driver.patch_time()
        assert stamp <= time.time()

    assert drive(refresh, tmp_path, Driver.patch_time, steps=10).verdict == "reject"
    assert (result := drive(refresh, tmp_path, read_first, steps=10)).exit == 0, result
