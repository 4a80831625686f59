"""A clock that skipped time does not move gives neither a pass nor a false alarm."""

import asyncio
import os
import shutil
import sqlite3
import subprocess
import sys
import time
from io import StringIO
from types import ModuleType
from unittest.mock import MagicMock

import pytest

import spectrace
from spectrace.drivers.aio import sqlite_clock
from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict
SPEC = """protocol calls
var made: 0..2 = 0
action Call
    require made < 2
    made += 1
invariant Few: made <= 2
terminal: true
"""


@pytest.fixture
def drive(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "calls.spec").write_text(SPEC)

    def run(call, is_fixed=False):
        class Calls(Driver, spec=tmp_path / "calls.spec"):
            made = 0

            def setup(self):
                if is_fixed:
                    self.patch_time()

            @action
            async def Call(self):
                self.made += 1
                await call(self)

            def observe(self):
                return {"made": self.made}

        return spectrace.drive(Calls, code_leads=True, saved=False, steps=30, tour=False)

    return run


@pytest.fixture
def server(monkeypatch):

    class Cursor:
        def execute(self, statement):
            pass

    module = ModuleType("psycopg")
    module.Cursor = Cursor
    monkeypatch.setitem(sys.modules, "psycopg", module)
    return Cursor()


STAMP = "insert into leases values (now())"


@pytest.mark.parametrize(
    ("statements", "seconds", "reads_date", "is_listed"),
    [
        (["select 1 from leases where ends > now()"], 60, False, True),
        (["select 1 from leases where ends > now()"], None, False, False),
        ([STAMP, "select at from leases"], 60, True, True),
        ([STAMP, "select at from leases"], 60, False, False),
        ([STAMP], 60, True, False),
        (["insert into leases values (7)", "select at from leases"], 60, True, False),
    ],
)
def test_a_pass_has_a_gap_if_a_servers_clock_matters(
    drive, server, statements, seconds, reads_date, is_listed
):
    async def call(_):
        if seconds:
            await asyncio.sleep(seconds)
        for statement in statements:
            server.execute(statement)
        if reads_date:
            time.time()

    result = drive(call)
    assert result.verdict == ("inconclusive" if is_listed else "accept")
    assert any(statements[0] in x.reason for x in result.not_checked) == is_listed


@pytest.mark.parametrize(("seconds", "verdict"), [(0.001, "reject"), (600, "inconclusive")])
@pytest.mark.parametrize("has_child", [False, True])
def test_a_failure_counts_only_if_it_repeats_in_real_time(
    drive, server, has_child, seconds, verdict
):
    async def call(_):
        await asyncio.sleep(seconds)
        if has_child:
            subprocess.run("exit 0", shell=True, check=True)
        else:
            server.execute("delete from leases where ends < now()")
        raise RuntimeError("the lease is still there")

    result = drive(call)
    assert result.verdict == verdict
    assert verdict == "reject" or ("test_real_clocks.py" if has_child else "now()") in result.reason


def test_a_failure_that_real_time_cures_is_no_bug(drive):
    async def call(_):
        with open("lock", "w") as file:
            file.write("taken")
        assert os.path.getmtime("lock") < time.time() + 86_400

    result = drive(call, is_fixed=True)
    assert result.verdict == "inconclusive" and "the time of a file at test_" in result.reason


def test_sqlite_counts_as_a_server_for_fixed_clocks(drive):
    async def call(_):
        await asyncio.sleep(60)
        database = sqlite3.connect(":memory:")
        database.execute("select 1 where '2030' > datetime('now')")
        database.close()

    assert drive(call).verdict == "accept"
    assert drive(call, is_fixed=True).verdict == "inconclusive"


def test_code_that_reads_only_sqlites_clock_gets_pauses(drive):
    async def call(driver):
        database = sqlite3.connect(":memory:")
        (now,) = database.execute("select julianday('now') * 86400").fetchone()
        database.close()
        assert now - vars(driver).setdefault("first", now) < 0.5

    assert drive(call).verdict == "reject"


@pytest.mark.parametrize("ahead", [None, -60, 60])
def test_a_virtual_date_never_reaches_the_disk(drive, ahead):
    async def call(_):
        await asyncio.sleep(10**6)
        with open("data", "w") as file:
            file.write("a")
        if ahead:
            os.utime("data", ns=(given := time.time_ns() + ahead * 10**9 + 1, given))
            assert os.stat("data").st_mtime_ns == given
        shutil.copy2("data", "copy")
        assert os.stat("copy").st_mtime_ns == os.stat("data").st_mtime_ns

    began = time.time()
    assert drive(call).verdict == "accept"
    assert began - 1 < os.stat("copy").st_mtime < time.time() + 61


def test_private_pointers_are_checked_before_they_are_followed(monkeypatch):
    assert sqlite_clock.find_private_vfs()
    for stand_in in MagicMock(), MagicMock(Connection=lambda _: 1), MagicMock(Connection=StringIO):
        monkeypatch.setitem(sys.modules, "_sqlite3", stand_in)
        assert sqlite_clock.find_private_vfs() is None
        with sqlite_clock.patching_sqlite():
            pass
