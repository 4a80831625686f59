"""When the code leads, the times of files and SQLite agree with a model that adds up the sleeps."""

import asyncio
import logging
import os
import pickle
import random
import shutil
import sqlite3
import stat
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from functools import partial
from itertools import pairwise
from pathlib import Path
from unittest import mock

import pytest
from test_correct_programs import SPEC, drive, read_file_time, read_sqlite
from tiers import chunks

from spectrace.drivers.aio import clock, file_times, sqlite_clock

pytestmark = pytest.mark.verdict
UNIT = 1000  # seconds, far more than a slow machine adds
TICK = 4_000_000  # nanoseconds


class Folder:
    """Real files, and the number of the change and the time at which each has last changed."""

    def __init__(self, root, rng, stack):
        self.root, self.rng, self.stack = root, rng, stack
        self.now = self.count = 0
        self.changes = {root: (0, 0)}
        self.shown = {}
        self.handles = {}

    def note(self, path, is_entry=False):
        self.count += 1
        for changed in [path, self.root] if is_entry or path not in self.changes else [path]:
            self.changes[changed] = self.count, self.now
            self.shown.pop(changed, None)

    def choose(self, kind):
        return self.root / f"{kind}{self.rng.randrange(2)}"

    def write(self):
        (path := self.choose("file")).write_text("x")
        self.note(path)

    def touch(self):
        (path := self.choose("file")).touch()
        self.note(path)

    def append(self):
        with (path := self.choose("file")).open("a") as file:
            file.write("x")
        self.note(path)

    def open_in_vain(self):
        if (path := self.choose("file")).exists():
            path.open(self.rng.choice(["a", "r+", "r"])).close()

    def open_old_file(self):
        with (path := self.root.parent / "old").open("a"):
            assert path.stat().st_mtime == 10**9

    def replace(self):
        descriptor, name = tempfile.mkstemp(dir=self.root)
        with os.fdopen(descriptor, "w") as file:
            file.write("x")
        os.replace(name, path := self.choose("file"))
        self.note(path, is_entry=True)

    def use_nameless_file(self):
        with suppress(AttributeError, OSError):  # only some systems have them
            os.close(os.open(self.root, os.O_TMPFILE | os.O_RDWR))
            tempfile.TemporaryFile(dir=self.root).close()

    def remove(self):
        if (path := self.choose("file")).exists():
            path.unlink()
            self.note(path, is_entry=True)
            del self.changes[path]

    def lock(self):
        if (path := self.choose("lock")).exists():
            path.rmdir()
        path.mkdir()
        self.note(path, is_entry=True)

    def log(self):
        if (path := self.choose("log")) not in self.handles:
            self.handles[path] = self.stack.enter_context(closing(logging.FileHandler(path)))
        self.handles[path].emit(logging.makeLogRecord({"msg": "x"}))
        self.note(path)

    def write_database(self):
        with closing(sqlite3.connect(path := self.root / f"{self.count}.db")) as db:
            db.execute("CREATE TABLE t (x)")
        self.note(path)

    def copy_link(self):
        if (path := self.choose("file")).exists() and sys.platform != "win32":
            with tempfile.TemporaryDirectory(dir=self.root.parent) as other:
                os.symlink(path, link := Path(other, "link"))
                shutil.copy2(link, Path(other, "copy"), follow_symlinks=False)

    def open_many(self):
        other = self.stack.enter_context(tempfile.TemporaryDirectory(dir=self.root.parent))
        for number in range(file_times.RECENT):
            self.stack.callback(os.close, os.open(Path(other, str(number)), os.O_CREAT))

    def run_child(self):
        run = self.rng.choice([os.system, partial(subprocess.call, shell=True)])
        path = self.choose("file")
        assert run(f'echo x> "{path}"') == 0
        self.note(path)

    def write_in_thread(self):
        (thread := threading.Thread(target=self.write)).start()
        thread.join()

    def look(self):
        paths = self.rng.sample(list(self.changes), self.rng.randint(1, len(self.changes)))
        for path in paths:
            date = path.stat().st_mtime
            age = time.time() - date
            assert age >= 0 and round(age / UNIT) == self.now - self.changes[path][1], path
            assert self.shown.setdefault(path, date) == date, path
            assert path.stat()[stat.ST_MTIME] == int(date)
            assert abs(path.stat().st_ctime - date) < UNIT / 2, path


async def change_files(seed, parent, has_children):
    rng = random.Random(seed)
    with ExitStack() as stack:
        root = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=parent)))
        folder = Folder(root, rng, stack)
        operations = [folder.write, folder.touch, folder.append, folder.open_in_vain, folder.log]
        operations += [folder.replace, folder.remove, folder.lock, folder.write_in_thread]
        operations += [folder.open_old_file, folder.use_nameless_file, folder.copy_link]
        operations += [folder.log, folder.open_many]
        operations += [folder.look, folder.look, *[None] * 4] + [folder.run_child] * has_children
        for operation in [*rng.choices(operations, k=30), folder.look]:
            if operation:
                operation()
            else:
                time.sleep(UNIT)
                folder.now += 1


@pytest.fixture(params=["real", "coarse"])
def _file_clock(request, monkeypatch):
    """Linux before 6.13 gives all changes within one tick of the kernel the same time."""
    if request.param == "coarse":
        for kind, read in file_times.REAL.items():
            monkeypatch.setitem(file_times.REAL, kind, lambda x, f=read: f(x) // TICK * TICK)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.usefixtures("_file_clock")
@pytest.mark.parametrize("chunk", chunks(4))
def test_each_file_has_the_age_of_its_last_change(chunk, tmp_path):
    seeds = iter(range(chunk * 1000, chunk * 1000 + 1000))
    (tmp_path / "old").touch()
    os.utime(tmp_path / "old", (10**9, 10**9))

    async def program():
        await change_files(next(seeds), tmp_path, has_children=chunk % 2)

    assert (result := drive(program, tmp_path, steps=20)).exit == 0, str(result)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("chunk", chunks(4))
def test_files_keep_their_real_order(chunk, tmp_path):
    rng = random.Random(chunk)

    async def program():
        with ExitStack() as stack:
            root = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=tmp_path)))
            folder = Folder(root, rng, stack)
            operations = [folder.write, folder.append, folder.log, folder.lock, folder.run_child]
            operations += [folder.log, folder.open_many, partial(time.sleep, UNIT)]
            operations += [folder.write_database] * rng.choice([0, 2, 20])
            for operation in rng.choices(operations, k=12):
                operation()
            found = [path.stat() for path in rng.sample(list(folder.changes), len(folder.changes))]
            times = [(file_times.REAL["mtime"](x), x.st_mtime) for x in found]
            may_tie = any(path.suffix == ".db" for path in folder.changes)  # if there are many
            for (earlier, date), (later, next_date) in pairwise(sorted(times)):
                assert earlier == later or date < next_date or may_tie, sorted(times)
                assert date <= next_date, sorted(times)

    assert (result := drive(program, tmp_path, steps=20)).exit == 0, str(result)


@pytest.mark.slow
def test_threads_see_one_order_of_their_files(tmp_path):
    def work(name):
        for number in range(150):
            (path := tmp_path / f"{name}{number}").write_text("x")
            date = path.stat().st_mtime_ns
            (tmp_path / name).write_text("x")
            assert date == path.stat().st_mtime_ns <= (tmp_path / name).stat().st_mtime_ns

    async def program():
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(work, "abcd"))

    assert (result := drive(program, tmp_path, steps=4)).exit == 0, str(result)


def test_wrapped_functions_can_be_mocked_and_pickled(tmp_path, monkeypatch):
    async def program():
        with mock.patch("os.replace", autospec=True), mock.patch("time.sleep", autospec=True):
            os.replace("from", "to")
            time.sleep(1)
        with mock.patch("os.stat"), mock.patch("os.path.exists", side_effect=[]):
            (tmp_path / "file").write_text("x")
            pickle.loads(pickle.dumps(os.remove))(tmp_path / "file")
        assert os.rename("from", "to") == "mocked"

    monkeypatch.setattr(os, "rename", mock.Mock(return_value="mocked"))
    assert (result := drive(program, tmp_path, steps=2)).exit == 0, str(result)


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no cp")
def test_a_subprocess_can_copy_a_time(tmp_path):
    async def program():
        date = read_file_time(tmp_path)
        time.sleep(UNIT)
        subprocess.run(["cp", "-p", "stamp", "copy"], cwd=tmp_path, check=True)
        assert os.path.getmtime(tmp_path / "copy") == date

    assert (result := drive(program, tmp_path, steps=1, depth=1)).exit == 0, str(result)


@pytest.mark.slow
def test_a_database_is_as_old_as_the_skips_since_the_next_tick(tmp_path):
    async def program():
        with tempfile.TemporaryDirectory(dir=tmp_path) as root:
            folder = Folder(Path(root), None, None)
            for _ in range(4):
                folder.write_database()
                threading.Event().wait(0.05)
                time.sleep(UNIT)
            ages = [time.time() - x.stat().st_mtime for x in sorted(Path(root).iterdir())]
            assert [round(age / UNIT) for age in ages] == [4, 3, 2, 1]

    assert (result := drive(program, tmp_path, steps=2)).exit == 0, str(result)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("seed", range(4))
def test_snapshots_of_a_database_keep_their_order(seed, tmp_path):
    rng = random.Random(seed)

    async def program():
        with tempfile.TemporaryDirectory(dir=tmp_path) as root:
            folder = Folder(Path(root), rng, None)
            for _ in range(8):
                folder.write_database()
                time.sleep(5)
            found = [path.stat() for path in rng.sample(list(Path(root).iterdir()), 8)]
            times = {(file_times.REAL["mtime"](x), x.st_mtime) for x in found}
            assert all(x[1] < y[1] for x, y in pairwise(sorted(times))), sorted(times)

    assert (result := drive(program, tmp_path, steps=6)).exit == 0, str(result)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("chunk", chunks(4))
def test_a_date_lies_between_the_readings_around_its_change(chunk, tmp_path):
    rng = random.Random(chunk)

    async def program():
        with ExitStack() as stack:
            root = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=tmp_path)))
            folder = Folder(root, rng, stack)
            operations = [folder.write, folder.append, folder.replace, folder.lock]
            for operation in rng.choices([*operations, folder.run_child], k=8):
                before = time.time()
                operation()
                after = time.time()
                if rng.random() < 0.5:
                    time.sleep(UNIT)
                    after += 0.5 if operation == folder.run_child else 0  # it is interpolated
                path = max(folder.changes.keys() - {root}, key=folder.changes.get)
                assert before - 0.002 < path.stat().st_mtime <= after, operation.__name__

    assert (result := drive(program, tmp_path, steps=20)).exit == 0, str(result)


def test_a_time_that_the_code_has_set_is_kept_also_by_a_copy(tmp_path):
    async def program():
        for stamp in int(time.time()) - 2, int(time.time()) + 5, 10**9:
            (source := tmp_path / "source").touch()
            os.utime(source, (stamp, stamp))
            shutil.copy2(source, tmp_path / "copy", follow_symlinks=False)
            time.sleep(UNIT)
            assert source.stat().st_mtime == os.path.getmtime(tmp_path / "copy") == stamp

    assert (result := drive(program, tmp_path, steps=4)).exit == 0, str(result)


def test_changes_within_one_tick_have_one_time(tmp_path, monkeypatch):
    def prepare(_):
        began = time.time_ns() - 2 * 10**9
        monkeypatch.setitem(file_times.REAL, "mtime", lambda _: began)
        monkeypatch.setattr(file_times, "time_ns", lambda: began)

    async def program():
        assert read_file_time(tmp_path) != read_file_time(tmp_path), "a cache would miss this"

    assert "a cache would miss this" in str(drive(program, tmp_path, prepare, steps=200))


@pytest.mark.slow
@pytest.mark.parametrize("read", [read_file_time, read_sqlite])
def test_a_failure_that_needs_a_fresh_stamp_is_saved(read, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    async def program():
        await asyncio.sleep(UNIT)
        assert time.time() - read(tmp_path) > UNIT / 2

    first, second = (drive(program, tmp_path, saved=True, shrink=True) for _ in "12")
    assert first.verdict == second.verdict == "reject" and second.found_by == "saved"


@pytest.mark.slow
def test_polling_only_sqlite_reaches_a_deadline(tmp_path):
    async def program():
        due = read_sqlite(tmp_path) + UNIT
        while read_sqlite(tmp_path) < due:
            await asyncio.sleep(UNIT / 20)

    assert (result := drive(program, tmp_path, steps=4)).exit == 0, str(result)


def test_sqlite_shows_a_real_wait(tmp_path):
    async def program():
        with closing(sqlite3.connect(":memory:")) as db:
            time.sleep(UNIT)
            earlier = db.execute("SELECT julianday('now')").fetchone()
            threading.Event().wait(0.03)
            assert db.execute("SELECT julianday('now')").fetchone() > earlier

    assert (result := drive(program, tmp_path, steps=2)).exit == 0, str(result)
    assert abs(read_sqlite(tmp_path) - time.time()) < UNIT / 2


def test_sqlite_keeps_the_real_time_beside_another_run(tmp_path):
    async def program():
        began = time.time()
        time.sleep(UNIT)
        assert read_sqlite(tmp_path) < began + UNIT / 2

    with clock.IMPORTED_CLOCKS:  # as a run holds it, also between its walks
        assert (result := drive(program, tmp_path, steps=2)).exit == 0, str(result)


DRIVER = """import sys, threading, time
from spectrace.testing import Driver, action

class Calls(Driver, spec="calls.spec"):
    begun = 0

    @action
    def Call(self):
        self.begun += 1
        time.sleep(1000)
        assert "sqlite3" in sys.modules or "llvmlite" not in sys.modules
        import sqlite3

        def ask():
            for number in range(300):
                row = db.execute("SELECT strftime('%s', 'now') + 0, ?", [number]).fetchone()
                assert abs(time.time() - row[0]) < 500

        db = sqlite3.connect(":memory:", check_same_thread=False, cached_statements=0)
        threads = [threading.Thread(target=ask) for _ in range(3)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        db.close()

    def observe(self):
        return {"begun": self.begun, "ended": self.begun}
"""


@pytest.mark.slow
def test_threads_share_a_connection_of_a_late_import(tmp_path):
    """In a process of its own, since a deadlock with the GIL would stop all tests."""
    (tmp_path / "calls.spec").write_text(SPEC)
    (tmp_path / "driver.py").write_text(DRIVER)
    command = [sys.executable, "-m", "spectrace", "drive", "driver.py", "--code-leads"]
    done = subprocess.run(
        [*command, "--steps", "10"], cwd=tmp_path, capture_output=True, text=True, timeout=120
    )
    assert done.returncode == 0 and "ACCEPT" in done.stdout, done


def test_sqlite_is_found_also_without_its_symbols(tmp_path, monkeypatch):
    assert sqlite_clock.find_public_vfs() in (None, sqlite_clock.find_private_vfs())
    monkeypatch.setattr(sqlite_clock, "find_public_vfs", lambda: None)

    async def program():
        time.sleep(UNIT)
        assert abs(time.time() - read_sqlite(tmp_path)) < UNIT / 2

    assert (result := drive(program, tmp_path, steps=2)).exit == 0, str(result)
