"""A clock that skipped time does not move gives neither a pass nor a false alarm."""

import asyncio
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import time
from contextlib import closing
from io import StringIO
from types import ModuleType
from unittest.mock import MagicMock

import pytest
from servers import run_postgresql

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
        (["select at from leases"], 60, True, False),
        ([STAMP, "delete from leases where at < %s"], 60, True, True),
        ([STAMP, "delete from leases where id = %s"], 60, True, False),
        (["select from leases where at - begun > interval '1 s'", STAMP], 60, False, True),
        # This server does not tell its defaults.
        (["insert into leases values (7)", "select at from leases"], 60, True, True),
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


PLAIN = "create table leases (id int, at timestamp);"
STAMPED = "create table leases (id int, at timestamp default current_timestamp);"
ALL_ROWS = "create view live as select * from leases;"
YOUNG_ROWS = "create view live as select * from leases where at > current_timestamp;"
TRIGGERS = {
    "sqlite3": """create trigger touch after insert on leases
        begin update leases set at = current_timestamp; end;""",
    "postgresql": """create function touch() returns trigger language plpgsql
            as 'begin new.at := now(); return new; end';
        create trigger touch before insert on leases for each row execute function touch();""",
}
# A schema, whether the code reads its own date, and whether the server's clock then matters.
SCHEMAS = {
    "no clock": (PLAIN + ALL_ROWS, True, False),
    "default": (STAMPED + ALL_ROWS, True, True),
    "default without a date": (STAMPED + ALL_ROWS, False, False),
    "trigger": (PLAIN + "TRIGGER" + ALL_ROWS, True, True),
    "view": (PLAIN + YOUNG_ROWS, False, True),
}


@pytest.fixture(scope="module")
def postgresql():
    with run_postgresql() as url:
        yield url


@pytest.mark.parametrize("schema", SCHEMAS)
@pytest.mark.parametrize("command", ["drive", "race"])
@pytest.mark.parametrize(
    "library",
    ["sqlite3", *(pytest.param(x, marks=pytest.mark.slow) for x in ("psycopg", "psycopg2"))],
)
def test_a_schema_from_before_the_run_counts(drive, request, library, command, schema):
    text, reads_date, matters = SCHEMAS[schema]
    if library == "sqlite3":
        database = sqlite3.connect("data.db", isolation_level=None, check_same_thread=False)
        database.executescript(
            "pragma synchronous = 0;" + text.replace("TRIGGER", TRIGGERS[library])
        )
    else:
        database = pytest.importorskip(library).connect(request.getfixturevalue("postgresql"))
        database.autocommit = True
        text = text.replace("TRIGGER", TRIGGERS["postgresql"])
        database.cursor().execute(f"drop schema public cascade; create schema public; {text}")

    def take_lease(_):
        time.sleep(60)
        database.cursor().execute("insert into leases (id) values (1)")
        database.cursor().execute("select at from live limit 0")
        if reads_date:
            time.time()

    async def call(driver):
        take_lease(driver)

    with closing(database):
        if command == "drive":
            result = drive(call, is_fixed=library == "sqlite3")
        else:
            result = spectrace.race(list, take_lease, len, observe=len, schedules=1, saved=False)
    reasons = [x.reason for x in result.not_checked if x.subject == "server"]
    assert [bool(re.search("`(insert into leases|select at)", x)) for x in reasons] == [
        True
    ] * matters
    assert result.verdict == "inconclusive" if matters else not result.failure


@pytest.mark.slow
@pytest.mark.parametrize("command", ["drive", "race"])
@pytest.mark.parametrize("has_bug", [False, True])
def test_a_failure_between_two_stamps_is_tried_in_real_time(drive, command, has_bug):
    def visit_twice(_):
        with closing(sqlite3.connect(":memory:")) as database:
            database.execute("create table visits (at default (julianday('now')))")
            database.execute("insert into visits default values")
            time.sleep(0.3)
            database.execute("insert into visits default values")
            (first,), (second,) = database.execute("select at * 86400 from visits").fetchall()
        assert second - first > 0.29 and not has_bug

    async def call(driver):
        visit_twice(driver)

    if command == "drive":
        result = drive(call, is_fixed=True)
    else:
        options = {"invariant": lambda _: True, "schedules": 1, "saved": False}
        result = spectrace.race(list, visit_twice, len, **options)
    assert (result.verdict == "reject") == has_bug, result


def test_each_database_has_its_own_schema(drive):
    plain, timed = (sqlite3.connect(name, check_same_thread=False) for name in ("a.db", "b.db"))
    plain.executescript(PLAIN + ALL_ROWS)
    timed.executescript(PLAIN + YOUNG_ROWS)

    async def call(_):
        time.sleep(60)
        for database in plain, timed:
            database.execute("select at from live").fetchall()

    with closing(plain), closing(timed):
        assert drive(call, is_fixed=True).verdict == "inconclusive"


def test_a_locked_database_stamps_nothing(drive):
    owner, other = (sqlite3.connect("a.db", timeout=0, check_same_thread=False) for _ in range(2))
    owner.executescript(PLAIN + "begin exclusive;")

    async def call(_):
        time.sleep(60)
        with pytest.raises(sqlite3.OperationalError, match="locked"):
            other.execute("insert into leases (id) values (1)")
        time.time()

    with closing(owner), closing(other):
        assert "server" not in [x.subject for x in drive(call, is_fixed=True).not_checked]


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
