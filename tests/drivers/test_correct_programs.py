"""A random program that is correct on asyncio's own loop passes when the code leads.

This is the converse of test_real_loop.py. Each assertion holds however slow the machine is.
"""

import asyncio
import calendar
import os
import random
import sqlite3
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
seen_last = [time.monotonic()]  # it outlives the behaviours


@dataclass
class Stamps:
    local: datetime = field(default_factory=datetime.now)
    aware: datetime = field(default_factory=partial(datetime.now, UTC))


def read_in_thread(clock):
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(clock).result()


def read_sqlite(folder):
    with closing(sqlite3.connect(":memory:")) as db:
        return int(db.execute("SELECT strftime('%s', 'now')").fetchone()[0])


def read_file_time(folder):
    (folder / "stamp").write_text("x")
    return os.path.getmtime(folder / "stamp")


DATES = {
    "time": lambda _: time.time(),
    "stored": lambda _: Stamps().local.timestamp(),
    "partial": lambda _: Stamps().aware.timestamp(),
    "gmtime": lambda _: calendar.timegm(time.gmtime()),
    "strftime": lambda _: datetime.fromisoformat(time.strftime("%Y-%m-%d %H:%M:%S")).timestamp(),
    "thread": lambda _: read_in_thread(datetime.now).timestamp(),
}
LAGGING = {"import": lambda _: IMPORTED, "sqlite": read_sqlite, "file": read_file_time}


async def compare_dates(rng, folder):
    clocks = DATES | LAGGING
    first, second = rng.choice(list(clocks)), rng.choice(list(DATES))
    earlier = clocks[first](folder)
    await asyncio.sleep(rng.choice([0, 0.002]))
    assert earlier < DATES[second](folder) + 1.1, (first, second)  # some have only whole seconds


async def measure_uptime(rng, folder):
    now = read_in_thread(time.monotonic) if rng.random() < 0.5 else time.monotonic()
    assert now >= seen_last[0]
    seen_last[0] = now


async def mix_with_loop(rng, folder):
    loop, began = asyncio.get_running_loop(), time.monotonic()
    loop.call_at(began + 0.002, (woken := asyncio.Event()).set)
    await woken.wait()
    assert time.monotonic() - began > 0.001 and loop.time() - began > 0.001


async def poll_thread(rng, folder):
    (worker := threading.Timer(0.003, bool)).start()
    pause = asyncio.sleep if rng.random() < 0.5 else None
    for _ in range(20):
        if not worker.is_alive():
            return
        time.monotonic()
        await pause(0.25) if pause else time.sleep(0.25)
    raise TimeoutError("the worker is late")


async def run_program(seed, folder, operations):
    rng = random.Random(seed)
    for operation in rng.choices(operations, k=3):
        await operation(rng, folder)


def drive(program, folder, **options):
    (spec := folder / "calls.spec").write_text(SPEC)

    class Calls(Driver, spec=spec):
        begun = ended = 0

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
    operations = [compare_dates] * 6 + [measure_uptime] * 2 + [mix_with_loop, poll_thread]
    for seed in seeds:
        program = partial(run_program, seed, folder, operations)
        seen_last[0] = time.monotonic()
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
        assert DATES[name](tmp_path) - began > 3598
        assert time.time() < DATES[name](tmp_path) + 1.1 < time.time() + 2.2

    assert (result := drive(program, tmp_path, steps=10)).exit == 0, result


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
