"""Switches and waits in psycopg, SQLAlchemy and redis-py, with real servers."""

from __future__ import annotations

import asyncio
import socket
import subprocess
import sys
import threading
import time
from contextlib import closing, suppress
from io import StringIO
from itertools import product

import pytest

import spectrace
from spectrace.races.round_trips import find_round_trips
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


def test_a_transaction_waits_for_a_row_lock(drive, counter, monkeypatch) -> None:
    class Locking(counter):
        def add(self, db, first):
            add_one(db, " FOR UPDATE")

    assert drive(Locking).verdict == "accept"
    # Of two statements that wait, the server chooses which goes first.
    # The accesses of the library to its caches vary, so they are not traced.
    monkeypatch.setattr("spectrace.races.runner.TRACED_SHARE", 0)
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


def test_a_deadlock_between_two_libraries_is_a_limit(drive, counter, psycopg, postgresql) -> None:
    libraries = (psycopg, pytest.importorskip("psycopg2"))

    class Crossing(counter):
        aborts = tuple(library.errors.DeadlockDetected for library in libraries)
        orders = ((0, 1), (1, 0))

        def Add(self, first):
            with closing(libraries[first].connect(postgresql)) as db, db:
                update_singly(db, self.orders[first])

    result = drive(Crossing, threads=2)
    assert result.verdict == "inconclusive" and "different clients" in result.reason, result
    Crossing.orders = ((0, 1), (0, 1))
    assert drive(Crossing, threads=2).verdict == "accept"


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
    assert result.verdict == "inconclusive" and "pg_advisory_xact_lock" in str(result)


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


@pytest.fixture(params=["asyncpg", "psycopg", "sqlalchemy+asyncpg", "sqlalchemy+psycopg"])
def async_counter(request, postgresql, admin):
    """A driver whose `add` gets a function that runs a statement, and returns its one value."""
    for name in (*request.param.split("+"), "psycopg_pool", "greenlet"):
        pytest.importorskip(name)

    class Counter(Driver):
        async def setup(self):
            admin.execute("DELETE FROM counts; INSERT INTO counts VALUES (0, 0), (1, 0)")
            self.pool = await self.open()

        def observe(self):
            return {"count": admin.execute("SELECT n % 8 FROM counts WHERE id = 0").fetchone()[0]}

        async def teardown(self):
            await self.pool.close()

    class Asyncpg(Counter):
        async def open(self):
            return await sys.modules["asyncpg"].create_pool(postgresql, min_size=0, max_size=2)

        @action
        async def Add(self, first):
            async with self.pool.acquire() as db, db.transaction():
                await self.add(db.fetchval, first)

    class Psycopg(Counter):
        async def open(self):
            pool = sys.modules["psycopg_pool"].AsyncConnectionPool(
                postgresql, min_size=2, open=False
            )
            await pool.open(wait=True)
            return pool

        @action
        async def Add(self, first):
            async def run(statement):
                return (await (await db.execute(statement)).fetchone())[0]

            async with self.pool.connection() as db, db.transaction():
                await self.add(run, first)

    class SQLAlchemy(Counter):
        async def open(self):
            from sqlalchemy.ext.asyncio import create_async_engine

            scheme = request.param.replace("sqlalchemy", "postgresql")
            return create_async_engine(postgresql.replace("postgresql", scheme, 1))

        @action
        async def Add(self, first):
            async with self.pool.begin() as db:
                await self.add(lambda sql: db.scalar(sys.modules["sqlalchemy"].text(sql)), first)

        async def teardown(self):
            await self.pool.dispose()

    yield {"asyncpg": Asyncpg, "psycopg": Psycopg}.get(request.param, SQLAlchemy)
    admin.execute("BEGIN; LOCK counts IN SHARE MODE NOWAIT; COMMIT")


def test_async_callers_race_and_wait_in_postgresql(drive, async_counter) -> None:
    class Racy(async_counter):
        lock = ""

        async def add(self, run, first):
            n = await run(f"SELECT n FROM counts WHERE id = 0{self.lock}")
            await run(f"UPDATE counts SET n = {n + 1} WHERE id = 0 RETURNING n")

    result = drive(Racy)
    assert "`count` differs" in str(result) and "UPDATE counts SET n" in str(result), result
    Racy.lock = " FOR UPDATE"
    first, second = (drive(Racy, schedules=6, threads=2) for _ in range(2))
    assert (first.verdict, first.warnings, first.switches) == ("accept", [], second.switches), first


@pytest.mark.parametrize("async_counter", ["asyncpg", "psycopg"], indirect=True)
def test_an_async_wait_for_another_program_is_a_limit(
    drive, async_counter, admin, psycopg, postgresql
) -> None:
    class Blocked(async_counter):
        async def add(self, run, first):
            await run("SELECT pg_advisory_xact_lock(1)")

    with psycopg.connect(postgresql) as other:
        other.execute("SELECT pg_advisory_xact_lock(1)")
        result = drive(Blocked, step_timeout=1)
        assert result.verdict == "inconclusive" and "another program" in result.reason, str(result)
        assert not admin.execute("SELECT 1 FROM pg_locks WHERE NOT granted").fetchall()


def test_async_callers_deadlock_in_postgresql(drive, async_counter, psycopg) -> None:
    class Crossing(async_counter):
        async def add(self, run, first):
            for row in (first, 1 - first):
                await run(f"UPDATE counts SET n = n + 1 WHERE id = {row} RETURNING n")

    found = drive(Crossing, threads=2, schedules=200)
    assert "deadlock detected" in found.failure.text and not found.warnings, found
    asyncpg = pytest.importorskip("asyncpg")
    Crossing.aborts = (psycopg.errors.DeadlockDetected, asyncpg.DeadlockDetectedError)
    result = drive(Crossing, threads=2, schedules=found.schedules + 3)
    assert result.verdict == "accept" and result.aborted_calls, result


@pytest.mark.parametrize(
    ("begin", "outcome"),
    [("select 1", "`count` differs"), ("begin", "OperationalError"), ("begin immediate", "ACCEPT")],
)
def test_async_callers_race_and_wait_in_sqlite(drive, tmp_path, begin: str, outcome: str) -> None:
    aiosqlite = pytest.importorskip("aiosqlite")

    class Counter(Driver):
        async def setup(self):
            self.db = await aiosqlite.connect(tmp_path / "db")
            await self.db.execute("pragma synchronous = off")
            await self.db.executescript("drop table if exists t; create table t as select 0 as n")

        @action
        async def Add(self, first):
            async with aiosqlite.connect(tmp_path / "db") as db:
                await db.execute("pragma synchronous = off")
                await db.execute(begin)
                [(n,)] = await db.execute_fetchall("select n from t")
                await db.execute("update t set n = ?", [n + 1])
                await db.commit()

        async def observe(self):
            return {"count": (await self.db.execute_fetchall("select n % 8 from t"))[0][0]}

        async def teardown(self):
            await self.db.close()

    assert outcome in str(drive(Counter, schedules=12))


def test_an_async_batch_keeps_its_rows_while_sqlite_is_locked(drive, tmp_path) -> None:
    aiosqlite = pytest.importorskip("aiosqlite")

    class Batch(Driver):
        @action
        async def Add(self, first):
            async with aiosqlite.connect(tmp_path / "db") as db:
                await db.execute("create table if not exists t (n)")
                cursor = await db.executemany("insert into t values (?)", iter([[1], [2]]))
                await db.commit()
                assert cursor.rowcount == 2

    result = drive(Batch, schedules=12)
    assert result.schedules == 15 and not result.failure, result


@pytest.mark.parametrize("is_atomic", [False, True])
def test_async_callers_switch_within_a_script(drive, tmp_path, is_atomic: bool) -> None:
    aiosqlite = pytest.importorskip("aiosqlite")
    script = "insert into t values (1); create temp table seen as select * from t; delete from t;"

    class Script(Driver):
        @action
        async def Add(self, first):
            async with aiosqlite.connect(tmp_path / "db") as db:
                await db.execute("create table if not exists t (n)")
                await db.executescript(f"begin immediate; {script} commit" if is_atomic else script)
                assert await db.execute_fetchall("select * from seen") == [(1,)]

    result = drive(Script, schedules=12)
    assert bool(result.failure) != is_atomic, result


@pytest.mark.parametrize("timeout", [None, 0.1])
def test_a_script_keeps_its_async_connection_to_its_end(drive, timeout: float | None) -> None:
    aiosqlite = pytest.importorskip("aiosqlite")

    class Shared(Driver):
        async def setup(self):
            self.db = await aiosqlite.connect(":memory:")
            await self.db.execute("create table t (n)")

        @action
        async def Add(self, first):
            script = "begin; insert into t values (1); delete from t; commit"
            with suppress(TimeoutError):
                await asyncio.wait_for(self.db.executescript(script), timeout)
            assert not await self.db.execute_fetchall("select * from t")

        async def teardown(self):
            await self.db.close()

    result = drive(Shared)
    assert result.schedules == 37 and not result.failure, result


@pytest.mark.parametrize("async_counter", ["asyncpg"], indirect=True)
@pytest.mark.parametrize("is_default", [False, True])
def test_a_timeout_of_asyncpg_is_virtual(drive, async_counter, postgresql, is_default) -> None:
    class Hasty(async_counter):
        patience = 100

        async def open(self):
            limits = {"min_size": 0, "command_timeout": 50 if is_default else None}
            return await sys.modules["asyncpg"].create_pool(postgresql, **limits)

        async def add(self, run, first):
            await run("UPDATE counts SET n = n + 1", timeout=None if is_default else 50)

    assert "TimeoutError" in str(drive(Hasty))
    Hasty.aborts = (TimeoutError,)
    result = drive(Hasty)
    # The pool's default also limits the reset that follows a commit, so that call has had an effect.
    assert result.verdict == ("reject" if is_default else "accept"), result
    assert result.aborted_calls, result


def test_a_wake_up_that_a_client_has_consumed_ends_no_schedule(drive) -> None:
    """Asking whether a statement still waits runs its loop, which empties the loop's pipe."""

    class Woken(Driver):
        async def setup(self):
            self.count = 0
            self.sockets = socket.socketpair()
            asyncio.get_running_loop().add_reader(self.sockets[0], bool)

        @action
        async def Add(self, first):
            trips = find_round_trips()
            await asyncio.sleep(0)
            for _ in range(5):
                trips.loop._write_to_self()
                await trips._pause(lambda: not trips.poll([], 0))
            self.count += 1

        def observe(self):
            return {"count": self.count % 8}

        async def teardown(self):
            asyncio.get_running_loop().remove_reader(self.sockets[0])
            for end in self.sockets:
                end.close()

    result = drive(Woken, schedules=10)
    assert result.schedules == 10 and not result.failure, result


@pytest.fixture
def async_redis(client, redis_url):
    from redis.asyncio import Redis

    class Connected(Driver):
        async def setup(self):
            self.redis = Redis.from_url(redis_url)
            self.room = asyncio.Semaphore(2)
            await self.redis.delete("n")

        async def teardown(self):
            await self.redis.aclose()

    return Connected


@pytest.mark.parametrize(("watched", "verdict"), [("other", "reject"), ("n", "accept")])
def test_async_callers_race_in_redis(drive, async_redis, watched: str, verdict: str) -> None:
    async def add(pipeline):
        n = int(await pipeline.get("n") or 0)
        pipeline.multi()
        pipeline.set("n", n + 1)

    class Counter(async_redis):
        @action
        async def Add(self, first):
            await self.redis.transaction(add, watched)

        async def observe(self):
            return {"count": int(await self.redis.get("n") or 0) % 8}

    result = drive(Counter, schedules=12)
    assert result.verdict == verdict, result
    assert result.failure is None or "`count` differs" in result.failure.text


@pytest.mark.parametrize(("key", "timeout"), [("n", 0), ("n", 0.6), ("misspelt", 0)])
def test_async_callers_wait_in_redis(drive, async_redis, key: str, timeout: float) -> None:
    class Tokens(async_redis):
        @action
        async def Put(self):
            await self.room.acquire()
            await self.redis.rpush("n", 1)

        @action
        async def Take(self):
            while not await self.redis.blpop(key, timeout):
                pass
            self.room.release()

        async def observe(self):
            return {"count": await self.redis.llen("n")}

    result = drive(Tokens, TOKENS)
    assert result.verdict == ("accept" if key == "n" else "reject"), result
    assert key == "n" or "waits: data in Redis" in str(result)


@pytest.mark.parametrize("library", ["psycopg", "psycopg2", "async psycopg", "asyncpg", "uncached"])
def test_one_statement_in_autocommit_can_race(drive, counter, psycopg, postgresql, library) -> None:
    asyncpg, psycopg2 = map(pytest.importorskip, ["asyncpg", "psycopg2"])
    connect = {
        "psycopg": lambda: psycopg.connect(postgresql, autocommit=True),
        "psycopg2": lambda: psycopg2.connect(postgresql),
        "async psycopg": lambda: psycopg.AsyncConnection.connect(postgresql, autocommit=True),
        "asyncpg": lambda: asyncpg.connect(postgresql),
        "uncached": lambda: asyncpg.connect(postgresql, statement_cache_size=0),
    }[library]

    class Plain(counter):
        sql = "UPDATE counts SET n = (SELECT max(n) + 1 FROM counts) WHERE id = 0"

        def Add(self, first):
            with closing(connect()) as db:
                db.autocommit = True
                db.cursor().execute(self.sql)

    class Async(Plain):
        async def Add(self, first):
            db = await connect()
            await getattr(db, "fetch", db.execute)(self.sql)
            await db.close()

    driver = Plain if library.startswith("psycopg") else Async
    result = drive(driver)
    assert "`count` differs" in str(result) and "COMMIT (autocommit)" in str(result), result
    driver.sql = "UPDATE counts SET n = n + 1 WHERE id = 0"
    assert drive(driver, schedules=4).verdict == "accept"


def test_a_client_without_adapter_switches_and_waits(drive, counter, admin) -> None:
    native, info = pytest.importorskip("pg8000.native"), admin.info
    address = {"host": info.host, "port": info.port, "password": info.password}
    if info.host.startswith("/"):
        address = {"unix_sock": f"{info.host}/.s.PGSQL.{info.port}"}
    idle = [native.Connection(info.user, database=info.dbname, **address) for _ in range(2)]

    class Pure(counter):
        lock = " FOR UPDATE"

        def Add(self, first):
            db = idle.pop()
            db.run("BEGIN")
            [[n]] = db.run(f"SELECT n FROM counts WHERE id = 0{self.lock}")
            db.run("UPDATE counts SET n = :n WHERE id = 0", n=n + 1)
            db.run("COMMIT")
            idle.append(db)

    assert drive(Pure, threads=2, schedules=6).verdict == "accept"
    Pure.lock = ""
    result = drive(Pure, threads=2)
    for db in idle:
        db.close()
    assert "`count` differs" in str(result) and "UPDATE counts SET" in str(result), result


def test_a_lock_timeout_of_the_server_ends_a_wait(drive, counter, psycopg) -> None:
    class Hasty(counter):
        aborts = (psycopg.errors.LockNotAvailable,)

        def add(self, db, first):
            db.execute("SET LOCAL lock_timeout = 10")
            add_one(db, " FOR UPDATE")
            time.sleep(0.03)

    result = drive(Hasty, schedules=6)
    assert result.verdict == "accept" and result.aborted_calls, result


def test_a_key_expires_while_a_call_sleeps(drive, client) -> None:
    class Expiring(Driver):
        checks_itself = True

        @action
        def Add(self, first):
            key = f"lease {threading.get_ident()}"
            client.set(key, 1, px=20)
            time.sleep(0.03)
            assert not client.exists(key)

    result = drive(Expiring, schedules=4)
    assert (result.verdict, result.warnings) == ("accept", []), result


def test_a_connection_of_aiosqlite_outlives_schedules_and_runs(drive) -> None:
    aiosqlite = pytest.importorskip("aiosqlite")

    async def connect():
        db = await aiosqlite.connect(":memory:", isolation_level=None)
        await db.execute("create table t as select 0 as n")
        return db

    class Counter(Driver):
        async def setup(self):
            await db.execute("update t set n = 0")

        @action
        async def Add(self, first):
            [(n,)] = await db.execute_fetchall("select n from t")
            await db.execute(f"update t set n = {n if is_racy else 'n'} + 1")

        async def observe(self):
            return {"count": (await db.execute_fetchall("select n % 8 from t"))[0][0]}

    db = asyncio.run(connect())
    try:
        for is_racy in (True, False):
            result = drive(Counter, schedules=12)
            assert ("`count` differs" if is_racy else "ACCEPT") in str(result), result
    finally:
        asyncio.run(db.close())


PATCHING = """
import sys
from spectrace.races.clients import CLIENTS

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
