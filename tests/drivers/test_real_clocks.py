"""A clock that skipped time does not move gives neither a pass nor a false alarm."""

import asyncio
import ctypes
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import threading
import time
from contextlib import closing
from io import StringIO
from types import ModuleType, SimpleNamespace
from unittest.mock import MagicMock

import pytest
from judgements import judgement
from servers import run_postgresql

import spectrace
from spectrace.drivers.aio import sqlite_clock
from spectrace.drivers.aio.catalogues import Catalogue
from spectrace.drivers.aio.clock import FILE_TIMES, virtual_time
from spectrace.drivers.aio.file_times import FileDates
from spectrace.drivers.aio.loop import VirtualLoop
from spectrace.drivers.aio.real_clocks import PATCHED_CLIENTS, ClockUse
from spectrace.drivers.aio.schemas import UNKNOWN, Schemas, _name_database
from spectrace.drivers.aio.server_time import ServerClock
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

    def run(call, is_fixed=False, **options):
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

        options = {"saved": False, "steps": 30, "tour": False} | options
        return spectrace.drive(Calls, code_leads=True, **options)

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
    assert str(result.lines()[1]).startswith(verdict.upper())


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


def test_a_script_may_have_read_the_clock_before_it_meets_a_lock(drive):
    owner, other = (sqlite3.connect("a.db", timeout=0, check_same_thread=False) for _ in range(2))
    owner.executescript(PLAIN + "begin immediate;")

    async def call(_):
        time.sleep(60)
        with pytest.raises(sqlite3.OperationalError, match="locked"):
            other.executescript(f"select '2030' > datetime('now'); {WRITE}")

    with closing(owner), closing(other):
        assert drive(call, is_fixed=True).verdict == "inconclusive"


def test_a_statement_that_fails_otherwise_may_have_read_the_clock(drive):
    async def call(_):
        time.sleep(60)
        with closing(sqlite3.connect(":memory:")) as database, pytest.raises(sqlite3.Error):
            database.execute("select json(iif('2000' < datetime('now'), 'late', '1'))")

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


def test_a_null_pointer_is_not_followed():
    with pytest.raises(OSError, match="null pointer"):
        sqlite_clock._read_memory(0, 4)


def test_a_structure_with_another_name_is_no_vfs(monkeypatch):
    name = ctypes.create_string_buffer(b"junk")
    other = sqlite_clock._Vfs(version=3, name=ctypes.addressof(name))
    monkeypatch.setattr(sqlite_clock, "_read_pointer", lambda _: ctypes.addressof(other))
    assert sqlite_clock.find_private_vfs() is None


def test_a_vfs_that_is_too_old_for_a_clock_is_left_alone(monkeypatch):
    old = sqlite_clock._Vfs(version=1)
    monkeypatch.setattr(sqlite_clock, "find_public_vfs", lambda: ctypes.addressof(old))
    with sqlite_clock.patching_sqlite():
        assert old.clock is None


EXPIRY = "select 1 from leases where ends > now()"


@pytest.mark.parametrize(
    "statement",
    [EXPIRY.encode(), SimpleNamespace(as_string=lambda _: EXPIRY)],
    ids=["bytes", "composed"],
)
def test_a_statement_need_not_be_a_string(drive, server, statement):
    async def call(_):
        await asyncio.sleep(60)
        server.execute(statement)

    assert [f"`{EXPIRY}`" in x.reason for x in drive(call).gaps] == [True]


@pytest.mark.parametrize(
    ("library", "arguments", "verdict"),
    [
        ("redis", ["SET", "lease", "mine", "EX", 5], "inconclusive"),
        ("redis", ["SET", "update", "select"], "accept"),
        ("psycopg", ["select %s", ["now()"]], "accept"),
    ],
    ids=["an expiry", "no schema", "a parameter"],
)
def test_only_for_redis_are_the_arguments_a_part_of_the_statement(
    drive, monkeypatch, library, arguments, verdict
):
    client = type("Client", (), dict.fromkeys(["execute", "execute_command"], lambda *_: None))
    module = SimpleNamespace(Cursor=client, client=SimpleNamespace(Redis=client))
    monkeypatch.setitem(sys.modules, library, module)

    async def call(_):
        await asyncio.sleep(60)
        getattr(client(), "execute_command" if library == "redis" else "execute")(*arguments)
        time.time()

    assert drive(call).verdict == verdict


def test_a_mock_in_place_of_a_client_is_left_alone(drive, monkeypatch):
    cursor = SimpleNamespace(execute=len)
    monkeypatch.setitem(sys.modules, "psycopg", SimpleNamespace(Cursor=cursor))

    async def call(_):
        assert cursor.execute is len

    assert drive(call).verdict == "accept"


def test_a_client_that_the_failing_step_imports_is_watched(drive, server):
    module = sys.modules.pop("psycopg")

    async def call(_):
        sys.modules["psycopg"] = module
        await asyncio.sleep(600)
        server.execute(EXPIRY)
        raise RuntimeError("the lease is still there")

    assert drive(call, shrink=False).verdict == "inconclusive"


def test_sqlite_may_be_imported_after_the_clocks_are_fixed(drive, monkeypatch):
    monkeypatch.delitem(sys.modules, "sqlite3")

    async def call(_):
        sys.modules["sqlite3"] = sqlite3
        await asyncio.sleep(60)
        with closing(sqlite3.connect(":memory:")) as database:
            database.execute("select 1 where '2030' > datetime('now')")

    assert [x.subject for x in drive(call, is_fixed=True).gaps] == ["server"]


@pytest.mark.parametrize(
    ("is_fixed", "seconds", "reads_date", "verdict"),
    [
        (False, 0, False, "reject"),
        (False, 0, True, "reject"),
        (True, 0, False, "inconclusive"),
        (False, 0.001, False, "inconclusive"),
    ],
    ids=["no time", "a date", "fixed clocks", "skipped time"],
)
def test_a_subprocess_excuses_a_failure_only_if_the_clocks_differ(
    drive, is_fixed, seconds, reads_date, verdict
):
    async def call(_):
        await asyncio.sleep(seconds)
        os.system("exit 0")
        if reads_date or is_fixed:
            time.time()
        assert asyncio.get_running_loop().uses_real_time

    assert drive(call, is_fixed, shrink=False).verdict == verdict


def test_a_subprocess_casts_no_doubt_on_a_pass(drive):
    async def call(_):
        await asyncio.sleep(60)
        os.system("exit 0")

    result = drive(call, steps=2)
    assert judgement(result) == ("accept", 0)


def test_a_date_that_is_slightly_ahead_may_explain_a_failure(drive, server):
    async def call(_):
        server.execute(EXPIRY)
        time.time()
        assert asyncio.get_running_loop().uses_real_time

    assert drive(call).verdict == "inconclusive"


@pytest.mark.parametrize("is_fixed", [False, True])
def test_without_skipped_time_only_a_fixed_date_casts_doubt_on_a_pass(is_fixed):
    use = ClockUse(ServerClock(), is_fixed)
    use.server.note_statement(EXPIRY)
    assert not use.find_doubt()
    use.server.note_reading(sys._getframe())
    assert bool(use.find_doubt()) == is_fixed


def test_the_repetition_of_a_failure_really_waits(drive, server, monkeypatch):
    slept = []
    monkeypatch.setattr("spectrace.drivers.aio.loop.sleep", slept.append)

    async def call(_):
        await asyncio.sleep(0.25)
        server.execute(EXPIRY)
        assert slept

    assert drive(call, shrink=False).verdict == "inconclusive"
    assert sum(slept) >= 0.25


def test_a_failure_that_sleeps_too_long_is_not_repeated_in_real_time(drive, server, monkeypatch):
    slept = []
    monkeypatch.setattr("spectrace.drivers.aio.loop.sleep", slept.append)

    async def call(_):
        await asyncio.sleep(600)
        server.execute(EXPIRY)
        raise RuntimeError("the lease is still there")

    assert (drive(call, shrink=False).verdict, slept) == ("inconclusive", [])


def run_in_thread(function, *arguments):
    (thread := threading.Thread(target=function, args=arguments)).start()
    thread.join()


@pytest.mark.parametrize(
    ("use", "reads_date", "is_listed"),
    [
        (lambda: os.path.getmtime("new"), True, True),
        (lambda: (os.path.getmtime("new"), shutil.copystat("new", "new")), True, True),
        (lambda: os.path.getmtime("new"), False, False),
        (lambda: os.path.getmtime("old"), True, False),
        (lambda: run_in_thread(os.path.getmtime, "new"), True, False),
        (lambda: shutil.copystat("new", "new"), True, False),
        (lambda: os.stat_result(range(10)).st_mtime, True, False),
    ],
    ids=[
        "new",
        "and then copied",
        "without a date",
        "old",
        "in a thread",
        "only copied",
        "made up",
    ],
)
def test_fixed_clocks_disagree_with_a_file_that_has_just_changed(drive, use, reads_date, is_listed):
    open("old", "w").close()
    os.utime("old", (0, 0))

    async def call(_):
        await asyncio.sleep(60)
        open("new", "w").close()
        os.utime("new", (2**32, 2**32))
        use()
        if reads_date:
            time.time()

    result = drive(call, is_fixed=True)
    assert ["the time of a file" in x.reason for x in result.gaps] == [True] * is_listed
    assert judgement(result) == (
        ("inconclusive", 20, "clock server") if is_listed else ("accept", 0)
    )


@pytest.mark.parametrize("work", ["statement", "subprocess", "date"])
def test_a_thread_from_before_the_run_is_not_the_code(drive, server, work):
    works = {
        "statement": lambda: server.execute(EXPIRY),
        "subprocess": lambda: os.system("exit 0"),
        "date": time.time,
    }
    asked, answered, errors = threading.Event(), threading.Event(), []

    def serve():
        asked.wait()
        try:
            works[work]()
        except Exception as error:
            errors.append(error)
        answered.set()

    async def call(_):
        asked.set()
        answered.wait()

    (thread := threading.Thread(target=serve, daemon=True)).start()
    assert (drive(call).verdict, errors) == ("accept", [])
    thread.join()


def test_the_time_of_a_link_is_set_without_touching_its_target(drive):
    open("target", "w").close()
    os.utime("target", (7, 7))
    os.symlink("target", "link")

    async def call(_):
        await asyncio.sleep(10**6)
        os.utime("link", ns=(given := time.time_ns(), given), follow_symlinks=False)
        assert os.lstat("link").st_mtime_ns == given

    assert drive(call).verdict == "accept"
    assert os.stat("target").st_mtime == 7 and os.lstat("link").st_mtime < time.time() + 61


def test_the_time_that_is_set_through_a_link_is_that_of_its_target(drive):
    open("target", "w").close()
    os.symlink("target", "link")

    async def call(_):
        await asyncio.sleep(10**6)
        os.utime("link", ns=(given := time.time_ns() + 1000 * 10**9, given))

    began = time.time()
    assert drive(call).verdict == "accept"
    assert began + 999 < os.stat("target").st_mtime < time.time() + 1001


@pytest.mark.parametrize("kind", [None, SimpleNamespace(execute=len)], ids=["none", "an object"])
def test_a_client_that_is_no_class_is_not_watched(monkeypatch, kind):
    monkeypatch.setitem(sys.modules, "psycopg", SimpleNamespace(Cursor=kind))
    with PATCHED_CLIENTS["psycopg"]:
        assert sys.modules["psycopg"].Cursor is kind


def test_a_monotonic_clock_is_compared_with_no_stamp(drive, server):
    async def call(_):
        await asyncio.sleep(60)
        server.execute(STAMP)
        server.execute("select at from leases")
        time.monotonic()

    assert drive(call).verdict == "accept"


def test_sqlite_is_no_server_while_it_follows_the_clock(drive):
    async def call(_):
        await asyncio.sleep(60)
        with closing(sqlite3.connect(":memory:")) as database:
            database.execute("select 1 where '2030' > datetime('now')")

    with PATCHED_CLIENTS["sqlite3"]:  # as after an earlier behaviour with fixed clocks
        assert drive(call).verdict == "accept"


def test_a_write_that_finds_the_database_locked_has_stored_no_time(drive):
    async def call(_):
        time.sleep(60)
        owner.execute("begin exclusive")
        with pytest.raises(sqlite3.OperationalError, match="locked"):
            other.execute("insert into leases (id) values (1)")
        owner.execute("commit")
        other.execute("select at from leases").fetchall()
        time.time()

    options = {"timeout": 0, "check_same_thread": False, "isolation_level": None}
    owner, other = (sqlite3.connect("a.db", **options) for _ in range(2))
    with closing(owner), closing(other):
        owner.executescript(f"pragma synchronous = 0; {PLAIN}")
        assert drive(call, is_fixed=True).verdict == "accept"


def test_a_fixed_clock_needs_no_behaviour(tmp_path):
    file = tmp_path / "new"
    file.touch()
    os.utime(file, (2**32, 2**32))
    with closing(VirtualLoop(print)) as loop, FILE_TIMES, virtual_time(loop, lambda: True, None):
        assert (round(time.time()), file.stat().st_mtime) == (1_700_000_000, 2**32)


def test_a_past_date_of_the_behaviour_becomes_the_real_time_at_which_it_was_reached():
    dates = FileDates(lambda _: 7e9)
    first, second = dates._began + 1, dates._began + 2
    dates._marks += [(first, 8e9), (second, 9e9)]
    dates._advance = lambda _: 1e10
    assert dates._find_real_time(85 * 10**17) == second


def test_a_write_before_the_first_stamp_has_stored_no_time():
    clock = ServerClock()
    clock.begin_run(is_date_ahead=True)
    for statement in "insert into a values (1)", "create table b (at default now())", "select 1":
        clock.note_statement(statement)
    assert clock.stamp and not clock.find_cause(can_try=True)


def test_a_connection_that_is_written_in_python_is_not_opened(monkeypatch):
    opened = []
    kind = type("Connection", (), {"__init__": opened.append, "close": bool})
    monkeypatch.setitem(sys.modules, "_sqlite3", SimpleNamespace(Connection=kind))
    assert (sqlite_clock.find_private_vfs(), opened) == (None, [])


# what stands behind a statement

WRITE = "insert into leases (id) values (1)"


def test_the_schema_of_a_connection_with_an_attached_database_is_unknown():
    with closing(sqlite3.connect(":memory:")) as database:
        database.executescript(PLAIN)
        assert "now" not in Schemas().look_up("sqlite3", database, WRITE)
        database.execute("attach ':memory:' as other")
        assert Schemas().look_up("sqlite3", database, WRITE) == UNKNOWN
        assert Schemas().look_up("sqlite3", database, "select 1") == ""


def test_a_change_of_the_schema_is_noticed():
    schemas = Schemas()
    with closing(sqlite3.connect(":memory:")) as database:
        database.executescript(PLAIN)
        assert "current_timestamp" not in schemas.look_up("sqlite3", database, WRITE)
        database.execute(TRIGGERS["sqlite3"])
        schemas.look_up("sqlite3", database, TRIGGERS["sqlite3"])
        assert "current_timestamp" in schemas.look_up("sqlite3", database, WRITE)


@pytest.mark.parametrize("last", [ALL_ROWS, YOUNG_ROWS], ids=["no clock", "clock"])
@pytest.mark.parametrize("way", ["backup", "deserialize"])
@pytest.mark.parametrize("command", ["drive", "race"])
def test_a_copied_view_counts_as_it_is_now(drive, command, way, last):
    first, second = (sqlite3.connect(":memory:", check_same_thread=False) for _ in range(2))
    first.executescript(PLAIN + ALL_ROWS)
    second.executescript(PLAIN + last)

    def read(_):
        time.sleep(60)
        with closing(sqlite3.connect(":memory:")) as database:
            for template in first, second:
                if way == "backup":
                    template.backup(target=database)
                else:
                    database.deserialize(template.serialize())
                database.execute("select at from live").fetchall()

    async def call(driver):
        read(driver)

    with closing(first), closing(second):
        if command == "drive":
            result = drive(call, is_fixed=True, steps=4)
        else:
            result = spectrace.race(list, read, len, observe=len, schedules=1, saved=False)
    reasons = [x.reason for x in result.not_checked if x.subject == "server"]
    assert ["`select at from live`" in x for x in reasons] == [True] * (last == YOUNG_ROWS)


def test_a_copy_counts_for_other_connections_to_its_memory():
    schemas, found = Schemas(), []
    target, other = (sqlite3.connect("file:m?mode=memory&cache=shared", uri=True) for _ in range(2))
    with closing(target), closing(other):
        for view in ALL_ROWS, YOUNG_ROWS, ALL_ROWS:
            with closing(sqlite3.connect(":memory:")) as template:
                template.executescript(PLAIN + view)
                template.backup(target)
            schemas.note_copy()
            found.append("current_timestamp" in schemas.look_up("sqlite3", other, "from live"))
    assert found == [False, True, False]


def test_after_a_copy_a_database_in_memory_is_read_once_and_a_file_never(tmp_path):
    schemas, asked = Schemas(), []
    source, target = sqlite3.connect(tmp_path / "a.db"), sqlite3.connect(":memory:")
    with closing(source), closing(target):
        source.executescript(PLAIN)
        source.backup(target)
        statements = [(x, text) for x in (source, target) for text in (WRITE, "from leases")]
        for connection, text in statements:
            schemas.look_up("sqlite3", connection, text)
        source.set_trace_callback(lambda sql: asked.append(("source", sql)))
        target.set_trace_callback(lambda sql: asked.append(("target", sql)))
        schemas.note_copy()
        for connection, text in statements:
            schemas.look_up("sqlite3", connection, text)
    assert [name for name, sql in asked if "sqlite_master" in sql] == ["target"]


def test_a_copy_that_is_no_database_has_an_unknown_schema():
    schemas = Schemas()
    with closing(sqlite3.connect(":memory:")) as database:
        database.executescript(PLAIN)
        assert "now" not in schemas.look_up("sqlite3", database, WRITE)
        database.deserialize(bytes(4096))
        schemas.note_copy()
        assert schemas.look_up("sqlite3", database, WRITE) == UNKNOWN


def test_deserialized_databases_are_told_apart_although_they_have_one_name(monkeypatch):
    module = MagicMock()
    module.Cursor().execute.return_value = [(0, "main", "x")]  # as in SQLite 3.40
    monkeypatch.setitem(sys.modules, "sqlite3", module)
    connections = object(), object()
    assert len({_name_database("sqlite3", each) for each in connections}) == 2


def test_a_known_statement_begins_no_snapshot_of_a_file(tmp_path):
    schemas, staging = Schemas(), "insert into staged values (1)"
    one, other = (sqlite3.connect(tmp_path / "a.db", isolation_level=None) for _ in range(2))
    with closing(one), closing(other):
        one.executescript(f"pragma journal_mode = wal; {PLAIN} create temp table staged (n);")
        schemas.look_up("sqlite3", one, staging)
        one.executescript(f"begin; {staging}")
        schemas.look_up("sqlite3", one, staging)
        other.execute(WRITE)
        assert one.execute("delete from leases").rowcount == 1


def test_a_table_that_another_connection_has_made_is_noticed():
    schemas = Schemas()
    with closing(sqlite3.connect(":memory:")) as database:
        schemas.look_up("sqlite3", database, "select 1 from sqlite_master")
        database.executescript(STAMPED)
        assert "current_timestamp" in schemas.look_up("sqlite3", database, WRITE)


@pytest.mark.parametrize(
    ("library", "may_read"), [("psycopg", True), ("psycopg", False), ("psycopg2", True)]
)
def test_postgresql_is_asked_once_over_a_connection_of_its_own(monkeypatch, library, may_read):
    row = [b"leases", library == "psycopg" and b"\0", b"default now(", b"."]
    module = MagicMock()
    module.connect().cursor().__iter__.return_value = [row]
    answer = module.pq.PGconn.connect().exec_params()
    answer.status = module.pq.ExecStatus.TUPLES_OK if may_read else "an error"
    answer.ntuples, answer.get_value = int(may_read), lambda _, column: row[column]
    monkeypatch.setitem(sys.modules, library, module)
    schemas, connection = Schemas(), MagicMock()
    found = [schemas.look_up(library, connection, x).strip() for x in (WRITE, "table leases")]
    assert found == (["default now(", ""] if may_read else [UNKNOWN] * 2)
    ends = module.pq.PGconn.connect().finish, module.connect().close
    assert sum(end.call_count for end in ends) == 1
    assert not (connection.cursor.called or module.Cursor.called)


@pytest.mark.parametrize(
    ("statement", "may_use_clock"),
    [("select renew()", True), ("update leases set id = renew()", False), ("select 1", False)],
)
def test_a_routine_may_fire_any_trigger_unless_its_statement_writes(statement, may_use_clock):
    catalogue = Catalogue([(b"renew(", True, b"begin perform 1; end", b"")])
    assert ("now()" in catalogue.find_effects(statement).definitions) == may_use_clock


def test_a_server_may_run_a_routine_without_naming_a_table():
    assert Schemas().look_up("pymysql", None, "call renew()") == UNKNOWN
