"""Switches and waits in psycopg, SQLAlchemy and redis-py, with real servers."""

from __future__ import annotations

import subprocess
import sys
import threading
from contextlib import closing
from io import StringIO
from itertools import product

import pytest

import spectrace
from spectrace.testing import Driver, action

pytestmark = pytest.mark.slow

COUNTER = """protocol counter
var count: 0..7 = 0
action Add(first: 0..1)
    count := (count + 1) % 8
"""

TOKENS = """protocol tokens
var count: 0..2 = 0
action Put
    require count < 2
    count += 1
action Take
    require count > 0
    count -= 1
"""

POLLED = """protocol polled
var full: bool = false
action Put
    full := true
action Take(result: bool)
    require result == full
    full := false
"""


@pytest.fixture
def drive(tmp_path):
    def drive(driver, text=COUNTER, schedules=30, **options):
        spec = tmp_path / "test.spec"
        spec.write_text(text)
        before = set(threading.enumerate())
        driver = type(driver.__name__, (driver,), {}, spec=spec)
        options = {"threads": 3, "shrink": False, "saved": False, **options}
        result = spectrace.drive(driver, schedules=schedules, **options)
        assert set(threading.enumerate()) <= before
        return result

    return drive


@pytest.fixture
def psycopg():
    return pytest.importorskip("psycopg")


@pytest.fixture
def admin(psycopg, postgresql):
    with psycopg.connect(postgresql, autocommit=True) as connection:
        connection.execute("DROP TABLE IF EXISTS counts; CREATE TABLE counts (id int, n int)")
        yield connection


@pytest.fixture
def counter(psycopg, postgresql, admin):
    """A driver without `Add`. Its connections outlive the run, and must be left without locks."""
    connections = [psycopg.connect(postgresql) for _ in range(4)]

    class Counter(Driver):
        def setup(self):
            admin.execute("DELETE FROM counts; INSERT INTO counts VALUES (0, 0), (1, 0)")
            self.idle = list(connections)

        @action
        def Add(self, first):
            db = self.idle.pop()
            try:
                with db.transaction():
                    self.add(db, first)
            finally:
                self.idle.append(db)

        def observe(self):
            return {"count": admin.execute("SELECT n % 8 FROM counts WHERE id = 0").fetchone()[0]}

    yield Counter
    states = [connection.info.transaction_status.name for connection in connections]
    for connection in connections:
        connection.rollback()  # this fails inside a `transaction` block
        connection.close()
    assert set(states) == {"IDLE"}


def add_one(db, lock=""):
    [n] = db.execute(f"SELECT n FROM counts WHERE id = 0{lock}").fetchone()
    db.execute("UPDATE counts SET n = %s WHERE id = 0", [n + 1])


def test_a_race_is_shown_with_its_statements(drive, counter) -> None:
    class Racy(counter):
        def add(self, db, first):
            add_one(db)

    result = drive(Racy, schedules=500, shrink=True)
    assert result.verdict == "reject" and len(result.inputs) == 2 and not result.warnings
    for text in ("SELECT n FROM counts", "UPDATE counts SET n", "COMMIT"):
        assert text in str(result)
    assert "acquire" not in str(result)


def test_a_transaction_waits_for_a_row_lock(drive, counter) -> None:
    class Locking(counter):
        def add(self, db, first):
            add_one(db, " FOR UPDATE")

    assert drive(Locking).verdict == "accept"
    # Of two statements that wait, the server chooses which goes first.
    first, second = (drive(Locking, schedules=20, threads=2) for _ in range(2))
    assert first.switches == second.switches


def test_a_slow_statement_is_not_taken_for_a_wait(drive, counter) -> None:
    class Slow(counter):
        def add(self, db, first):
            running = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
            assert db.execute(running).fetchone() == (0,)
            db.execute("SELECT pg_sleep(0.02)")
            add_one(db, " FOR UPDATE")

    assert drive(Slow, schedules=8).verdict == "accept"


@pytest.mark.parametrize("is_allowed", [False, True])
def test_a_deadlock_is_an_outcome(drive, counter, psycopg, is_allowed: bool) -> None:
    victims = []

    class Crossing(counter):
        aborts = (psycopg.errors.DeadlockDetected,) if is_allowed else ()

        def add(self, db, first):
            try:
                for row in (first, 1 - first):
                    db.execute("UPDATE counts SET n = n + 1 WHERE id = %s", [row])
            except psycopg.Error as error:
                victims.append(error.diag.sqlstate)
                raise

    result = drive(Crossing, threads=2, schedules=50)
    assert set(victims) == {"40P01"}
    assert result.verdict == ("accept" if is_allowed else "reject"), result
    assert is_allowed or "DeadlockDetected" in str(result)


def update_singly(db, rows):
    for row in rows:
        db.cursor().execute("UPDATE counts SET n = n + 1 WHERE id = %s", [row])


def update_many(db, rows):
    db.cursor().executemany("UPDATE counts SET n = n + 1 WHERE id = %s", [[row] for row in rows])


def update_after_fetching(db, rows):
    for row in rows:
        with db.cursor("named") as cursor:
            cursor.execute("SELECT n FROM counts WHERE id = %s FOR UPDATE", [row])
            cursor.fetchall()
    update_singly(db, rows)


@pytest.mark.parametrize("update", [update_singly, update_many, update_after_fetching])
def test_psycopg2_has_waits_deadlocks_and_copy(drive, counter, postgresql, update) -> None:
    psycopg2 = pytest.importorskip("psycopg2")
    victims = []

    class Crossing(counter):
        aborts = (psycopg2.errors.DeadlockDetected,)

        @action
        def Add(self, first):
            with closing(psycopg2.connect(postgresql)) as db, db, db.cursor() as cursor:
                cursor.copy_expert("COPY counts TO STDOUT", StringIO())
                db.lobject().unlink()
                try:
                    update(db, (first, 1 - first))
                except psycopg2.Error as error:
                    victims.append(error.pgcode)
                    raise

    result = drive(Crossing, threads=2, schedules=50)
    assert result.verdict == "accept" and set(victims) == {"40P01"}, result
    assert psycopg2.extensions.get_wait_callback() is None


@pytest.mark.parametrize("autocommit", [False, True])
def test_the_rows_of_a_batch_can_deadlock(drive, counter, psycopg, autocommit: bool) -> None:
    class Crossing(counter):
        aborts = (psycopg.errors.DeadlockDetected,)

        @action
        def Add(self, first):
            db = self.idle.pop()
            db.autocommit = autocommit
            try:
                update_many(db, (first, 1 - first))
            finally:
                db.commit()
                self.idle.append(db)

    result = drive(Crossing, threads=2, schedules=50)
    assert result.verdict == "accept" and result.aborted_calls, result


def test_a_serialization_failure_is_forbidden_by_default(drive, counter) -> None:
    class Strict(counter):
        def add(self, db, first):
            db.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
            add_one(db)

    result = drive(Strict, schedules=500)
    assert result.verdict == "reject" and "SerializationFailure" in str(result)


def test_a_forgotten_commit_makes_others_wait_and_is_rolled_back(drive, counter) -> None:
    class Forgetful(counter):
        @action
        def Add(self, first):
            add_one(self.idle.pop(), " FOR UPDATE")

        def observe(self):
            return {}

        checks_itself = True

    result = drive(Forgetful)
    assert result.verdict == "reject" and "a lock in PostgreSQL" in str(result)


def test_a_lock_of_another_program_is_reported_with_the_stack(
    drive, counter, psycopg, postgresql
) -> None:
    class Blocked(counter):
        def add(self, db, first):
            db.execute("SELECT pg_advisory_xact_lock(1)")

    with psycopg.connect(postgresql) as other:
        other.execute("SELECT pg_advisory_xact_lock(1)")
        result = drive(Blocked, step_timeout=1)
    assert result.verdict == "reject" and "pg_advisory_xact_lock" in result.failure.traceback


@pytest.mark.parametrize(
    ("library", "is_fixed"),
    [*product(["psycopg", "psycopg2"], [False, True]), ("sqlite3", False)],
)
def test_sqlalchemy(drive, admin, postgresql, tmp_path, library: str, is_fixed: bool) -> None:
    sqlalchemy = pytest.importorskip("sqlalchemy")
    pytest.importorskip(library)
    from sqlalchemy import orm

    class Base(orm.DeclarativeBase):
        pass

    class Count(Base):
        __tablename__ = "counts"
        id = orm.mapped_column(sqlalchemy.Integer, primary_key=True)
        n = orm.mapped_column(sqlalchemy.Integer)

    url = postgresql.replace("postgresql:", f"postgresql+{library}:", 1)
    engine = sqlalchemy.create_engine(f"sqlite:///{tmp_path}/db" if library == "sqlite3" else url)
    Base.metadata.create_all(engine)
    sessions = orm.sessionmaker(engine)

    class Counter(Driver):
        def setup(self):
            with sessions.begin() as session:
                session.merge(Count(id=0, n=0))

        @action
        def Add(self, first):
            with sessions.begin() as session:
                session.get(Count, 0, with_for_update=is_fixed).n += 1

        def observe(self):
            with sessions() as session:
                return {"count": session.get(Count, 0).n % 8}

    result = drive(Counter, schedules=20 if is_fixed else 200)
    assert engine.pool.checkedout() == 0
    engine.dispose()
    assert result.verdict == ("accept" if is_fixed else "reject"), result
    assert is_fixed or "UPDATE counts SET" in str(result)


@pytest.fixture
def client(redis_url):
    import redis

    with redis.Redis.from_url(redis_url) as client:
        yield client
        assert client.info("clients")["blocked_clients"] == 0


@pytest.mark.parametrize("is_watched", [False, True])
def test_redis_switches_between_commands(drive, client, is_watched: bool) -> None:
    def add(pipeline):
        n = int(pipeline.get("n"))
        pipeline.multi()
        pipeline.set("n", n + 1)

    class Counter(Driver):
        def setup(self):
            client.set("n", 0)

        @action
        def Add(self, first):
            client.transaction(add, "n" if is_watched else "other")

        def observe(self):
            return {"count": int(client.get("n")) % 8}

    result = drive(Counter, schedules=30 if is_watched else 500)
    assert result.verdict == ("accept" if is_watched else "reject"), result
    assert is_watched or "MULTI; SET n 1; EXEC" in str(result)


@pytest.mark.parametrize("key", ["tokens", "misspelt"])
def test_redis_blocks_until_there_is_data(drive, client, key: str) -> None:
    class Tokens(Driver):
        def setup(self):
            client.delete("tokens")
            self.room = threading.Semaphore(2)

        @action
        def Put(self):
            self.room.acquire()
            client.rpush("tokens", 1)

        @action
        def Take(self):
            client.blpop(key)
            self.room.release()

        def observe(self):
            return {"count": client.llen("tokens")}

    result = drive(Tokens, TOKENS)
    assert result.verdict == ("accept" if key == "tokens" else "reject"), result
    assert key == "tokens" or "BLPOP misspelt 0" in str(result)


def test_the_timeout_of_a_redis_command_is_virtual(drive, client) -> None:
    answers = set()

    class Polled(Driver):
        def setup(self):
            client.delete("flag")

        @action
        def Put(self):
            client.zadd("flag", {"set": 1})

        @action
        def Take(self):
            answers.add(found := client.bzpopmin("flag", timeout=0.9) is not None)
            return found

    assert drive(Polled, POLLED).verdict == "accept"
    assert answers == {False, True}


PATCHING = """
import sys
from spectrace.testing.concurrent.clients import CLIENTS

finders = list(sys.meta_path)
with CLIENTS:
    assert not {"psycopg", "redis", "sqlalchemy", "django"} & sys.modules.keys()
    import psycopg, redis, sqlalchemy
    from django.db.backends.base import base

    classes = [psycopg.Connection, redis.connection.AbstractConnection, sqlalchemy.Connection,
               base.BaseDatabaseWrapper, base.utils.CursorWrapper]

    def list_patched():
        return [each for each in classes for member in vars(each).values()
                if getattr(member, "__module__", "").startswith("spectrace")]

    assert set(list_patched()) == set(classes)
assert not list_patched() and sys.meta_path == finders
"""


def test_libraries_are_patched_only_once_imported_and_only_for_the_run() -> None:
    for name in ("psycopg", "redis", "sqlalchemy", "django"):
        pytest.importorskip(name)
    subprocess.run([sys.executable, "-c", PATCHING], check=True)
