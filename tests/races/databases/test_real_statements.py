"""`race` finds or lists each outcome that two statements can have on a real server.

The real runs do not depend on luck. In PostgreSQL a trigger holds the first write until the second
statement has ended. Redis gets a pipeline's commands apart, as from a slow network.
"""

import asyncio
import random
import threading
import time
from contextlib import ExitStack, closing, suppress
from functools import partial
from itertools import product
from unittest import mock

import pytest
from judgements import judgement, verdict_despite
from tiers import chunks

import spectrace
from spectrace.drivers.aio.catalogues import ASK_CATALOGUE, Catalogue
from spectrace.drivers.aio.server_time import find_use_of_time

pytestmark = pytest.mark.verdict
CLAIM = "INSERT INTO claims SELECT 1 WHERE NOT EXISTS (SELECT FROM claims)"
SCHEMA = f"""
    DROP SCHEMA IF EXISTS pairs CASCADE; CREATE SCHEMA pairs; SET search_path = pairs;
    CREATE TABLE claims (n int);
    CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF current_setting('application_name') = 'held' THEN PERFORM pg_advisory_xact_lock(7);
        END IF; RETURN NEW; END $$;
    CREATE TRIGGER held AFTER INSERT ON claims FOR EACH ROW EXECUTE FUNCTION hold();
    CREATE FUNCTION claim(OUT won int) LANGUAGE sql AS '{CLAIM} RETURNING n';
    CREATE FUNCTION "claim it"() RETURNS int LANGUAGE sql AS 'SELECT claim()';
    CREATE VIEW claiming AS SELECT won FROM claim();
    CREATE VIEW recent AS SELECT localtimestamp AS at;
    CREATE PROCEDURE take() LANGUAGE sql AS '{CLAIM}';
    CREATE PROCEDURE take_alone() LANGUAGE plpgsql AS 'BEGIN {CLAIM}; COMMIT; END'"""
# Each with whether `race` can switch before its commit.
STATEMENTS = {
    f"BEGIN; {CLAIM}; COMMIT": False,
    f"-- a comment\n{CLAIM}": True,
    f"EXPLAIN ANALYZE {CLAIM}": True,
    f"WITH won AS ({CLAIM} RETURNING n) TABLE won": True,
    "SELECT won FROM claim()": True,
    'SELECT count("claim" ()) FROM (VALUES (1)) AS one': True,
    "VALUES (pairs.claim())": True,
    "TABLE claiming": True,
    "CALL take()": True,
    f"DO $x$ BEGIN {CLAIM}; END $x$": True,
    f"SELECT 1; {CLAIM}": True,
    "CALL take_alone()": False,
    r"SELECT E'\'', claim(), ''": True,
    """SELECT 1 AS "it's", "claim it"(), ''""": True,
    f"DO $$ BEGIN {CLAIM}; END $$": True,
}
FEW = {"schedules": 2}
POLL = "spectrace.races.clients.postgresql.POLL_MILLISECONDS"
WAITING = "SELECT FROM pg_locks WHERE NOT granted"
LIBRARIES = ["psycopg", "psycopg2", "asyncpg", "async psycopg"]
OPTIONS = {"schedules": 100, "saved": False, "shrink": False, "switch_in": [__name__]}


@pytest.fixture(scope="module")
def connect(postgresql):
    psycopg = pytest.importorskip("psycopg")
    with psycopg.connect(postgresql, autocommit=True) as admin:
        admin.execute(f"{SCHEMA}; ALTER ROLE postgres SET search_path = pairs, public")
        yield lambda **options: psycopg.connect(postgresql, autocommit=True, **options)
        admin.execute("ALTER ROLE postgres RESET search_path; DROP SCHEMA pairs CASCADE")


def count_claims(admin):
    return admin.execute("SELECT count(*) FROM claims").fetchone()[0]


def overlap_really(connect, first, second):
    with connect() as admin, connect(application_name="held") as held, connect() as other:
        admin.execute("DELETE FROM claims; SELECT pg_advisory_lock(7)")
        (thread := threading.Thread(target=held.execute, args=[first])).start()
        while thread.is_alive() and not admin.execute(WAITING).rowcount:
            thread.join(0.001)
        other.execute(second)
        admin.execute("SELECT pg_advisory_unlock(7)")
        thread.join()
        return count_claims(admin)


def race_statements(connect, url, library, statements, autocommit=True):
    """Returns the result, and the numbers of claims that it has observed."""
    seen, module = set(), pytest.importorskip(library.split()[-1])

    def observe(_):
        seen.add(count := count_claims(admin))
        return count

    def make_call(text):
        def call(_):
            with closing(module.connect(url)) as db:
                db.autocommit = autocommit
                db.cursor().execute(text)

        async def call_async(_):
            if library == "asyncpg":
                db = await module.connect(url)
            else:
                db = await module.AsyncConnection.connect(url, autocommit=autocommit)
            await db.execute(text)
            await db.close()

        return call_async if "async" in library else call

    def setup():
        admin.execute("DELETE FROM claims")

    with connect() as admin:
        calls = map(make_call, statements)
        return spectrace.race(setup, *calls, observe=observe, **OPTIONS), seen


def list_steps(result):
    subjects = {x.subject for x in result.not_checked if not x.is_excused}
    listed = {x for x in subjects if x.startswith(("routine:", "statements"))}
    assert not (listed and result.exhaustive), result
    return listed - {"routine:hold"}


@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(24))
def test_what_postgresql_shows_is_found_or_listed(connect, postgresql, chunk):
    rng = random.Random(chunk)
    for number, first in enumerate(list(STATEMENTS)[chunk % 4 :: 4]):
        pair = first, (rng.choice(list(STATEMENTS)) if chunk > 3 else first)
        assert overlap_really(connect, *pair) == 2
        library = LIBRARIES[(number + chunk + chunk // 4) % len(LIBRARIES)]
        result, seen = race_statements(connect, postgresql, library, pair)
        if any(STATEMENTS[text] for text in pair):
            assert result.verdict == "reject" and 2 in seen, (library, pair, str(result))
        else:
            assert result.verdict == "accept" and list_steps(result), (
                library,
                pair,
                str(result),
            )


@pytest.mark.slow
def test_reads_and_statements_outside_transactions_still_pass(connect, postgresql):
    read = "SELECT count(*), max(length('claim(); x')) FROM claims"
    result, _ = race_statements(connect, postgresql, "psycopg", [read, "SET lock_timeout = 0"])
    assert result.verdict == "accept" and not list_steps(result), result
    result, _ = race_statements(connect, postgresql, "psycopg", [read, "VACUUM claims"])
    assert result.verdict == "accept" and list_steps(result) == {"statements"}, result


@pytest.mark.slow
@pytest.mark.parametrize("library", ["psycopg2", "async psycopg"])
def test_a_write_with_its_own_commit_is_listed(connect, postgresql, library):
    pair = [f"{CLAIM}; COMMIT"] * 2
    result, _ = race_statements(connect, postgresql, library, pair, autocommit=False)
    assert list_steps(result) == {"statements"}, result


UNNAMED = f"""
    CREATE TABLE marks (n int PRIMARY KEY); INSERT INTO marks VALUES (1);
    CREATE TABLE notes (n int REFERENCES marks ON DELETE CASCADE);
    CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN {CLAIM}; RETURN NULL; END';
    CREATE TRIGGER audited AFTER INSERT OR DELETE ON notes FOR EACH ROW EXECUTE FUNCTION audit();
    CREATE TABLE parts (n int) PARTITION BY LIST (n); CREATE TABLE part PARTITION OF parts DEFAULT;
    CREATE TRIGGER audited AFTER INSERT ON part FOR EACH ROW EXECUTE FUNCTION audit();
    CREATE TABLE ruled (n int); CREATE RULE r AS ON INSERT TO ruled DO ALSO DELETE FROM notes;
    CREATE TABLE tickets (n int DEFAULT claim());
    CREATE TABLE stamped (at timestamp);
    CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS
        'BEGIN NEW.at := now(); RETURN NEW; END';
    CREATE TRIGGER stamping BEFORE INSERT ON stamped FOR EACH ROW EXECUTE FUNCTION stamp();
    CREATE TABLE guarded (n int); CREATE POLICY p ON guarded USING (claim() = 1);
    CREATE TABLE leases (ends timestamp); CREATE POLICY p ON leases USING (ends > localtimestamp);
    CREATE TABLE owned (who name); CREATE POLICY p ON owned USING (who = current_user);
    CREATE FUNCTION grab(int) RETURNS int LANGUAGE sql AS 'SELECT claim()';
    CREATE OPERATOR !!! (RIGHTARG = int, FUNCTION = grab)"""


@pytest.mark.slow
def test_what_a_statement_runs_without_naming_it(connect):
    with connect() as db, db.transaction(force_rollback=True):
        db.execute(UNNAMED)
        catalogue = Catalogue(db.execute(ASK_CATALOGUE).fetchall())
    routines = {
        "INSERT INTO notes VALUES (1)": "audit",
        "DELETE FROM marks": "audit",
        "INSERT INTO parts VALUES (1)": "audit",
        "INSERT INTO ruled VALUES (1)": "audit",
        "INSERT INTO tickets DEFAULT VALUES": "claim",
        "TABLE guarded": "claim",
        "SELECT !!! 1": "grab",
    }
    for text, routine in routines.items():
        effects = catalogue.find_effects(text)
        assert routine in effects.routines and effects.may_write, text
    clocks = {"TABLE leases": True, "INSERT INTO stamped VALUES (NULL)": False}
    clocks |= {"TABLE owned, stamped, tickets": False, "SELECT FROM notes FOR UPDATE": False}
    for text, has_clock in clocks.items():
        effects = catalogue.find_effects(text)
        assert not effects.routines and uses_server_clock(effects.definitions) == has_clock, text


FIRING = """
    CREATE TABLE fired (n int);
    CREATE FUNCTION fire() RETURNS trigger LANGUAGE plpgsql AS
        'BEGIN INSERT INTO fired VALUES (1); RETURN NULL; END';
    CREATE TABLE owners (id int PRIMARY KEY); INSERT INTO owners VALUES (1), (2);
    CREATE TABLE pets (owner int REFERENCES owners ON UPDATE CASCADE ON DELETE {}, age int, kg int)
        PARTITION BY LIST (age);
    CREATE TABLE young PARTITION OF pets FOR VALUES IN (0);
    CREATE TABLE old PARTITION OF pets DEFAULT;
    CREATE VIEW shown AS SELECT kg AS weight FROM pets;
    INSERT INTO pets VALUES (1, 0, 0), (1, 5, 0);
    CREATE TRIGGER t AFTER {} ON {} FOR EACH ROW EXECUTE FUNCTION fire()"""
WRITES = [
    *("INSERT INTO pets VALUES (2, 0, 0)", "DELETE FROM pets", "UPDATE young SET kg = 1"),
    *("UPDATE pets SET age = 5 - age", "UPDATE shown SET weight = 2", "DELETE FROM owners"),
    *("UPDATE owners SET id = id + 2", "INSERT INTO owners VALUES (7)"),
    "INSERT INTO owners VALUES (1) ON CONFLICT (id) DO UPDATE SET id = 9",
]


@pytest.mark.slow
@pytest.mark.parametrize("on_delete", ["CASCADE", "SET NULL"])
def test_a_trigger_is_listed_if_it_really_fires(connect, on_delete):
    events = "INSERT", "DELETE", "UPDATE", "UPDATE OF kg", "UPDATE OF owner"
    with connect() as db:
        for event, table in product(events, ["pets", "young"]):
            with db.transaction(force_rollback=True):
                db.execute(FIRING.format(on_delete, event, table))
                catalogue = Catalogue(db.execute(ASK_CATALOGUE).fetchall())
                for text in WRITES:
                    with db.transaction(force_rollback=True):
                        db.execute(text)
                        has_fired = bool(db.execute("TABLE fired").rowcount)
                    is_listed = "fire" in catalogue.find_effects(text).routines
                    is_plain = text.startswith(("INSERT INTO pets", "DELETE FROM pets"))
                    is_exact = is_plain or text.startswith("UPDATE young")
                    assert is_listed == has_fired or (is_listed and not is_exact), (event, text)


@pytest.mark.slow
@pytest.mark.parametrize("library", ["psycopg", "psycopg2"])
@pytest.mark.parametrize("encoding", ["SQL_ASCII", "LATIN1"])
def test_an_ordinary_schema_in_any_encoding(connect, postgresql, encoding, library):
    schema = """
        CREATE TABLE rows (n int, made timestamptz DEFAULT now(), day date DEFAULT current_date);
        CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN -- für alle
            IF NEW IS DISTINCT FROM OLD THEN NEW.made := clock_timestamp(); END IF;
            RETURN NEW; END $$;
        CREATE TRIGGER t BEFORE INSERT OR UPDATE ON rows FOR EACH ROW EXECUTE FUNCTION touch()"""
    module = pytest.importorskip(library)

    def run(text):
        with closing(module.connect(postgresql, dbname="coded")) as own:
            own.cursor().execute(text)

    with connect() as admin:
        admin.execute(f"CREATE DATABASE coded ENCODING '{encoding}' TEMPLATE template0")
        try:
            with connect(dbname="coded", client_encoding="LATIN1") as db:
                db.execute(schema)
            assert not notes_clock(partial(run, "INSERT INTO rows VALUES (1)"))
            assert notes_clock(partial(run, "DELETE FROM rows WHERE made < now()"))
        finally:
            admin.execute("DROP DATABASE coded WITH (FORCE)")


@pytest.mark.slow
def test_a_cursor_a_capital_and_a_locked_view(connect):
    with connect() as db, db.transaction(force_rollback=True):
        db.execute("CREATE FUNCTION Übertrag() RETURNS int LANGUAGE sql AS 'SELECT 1'")
        catalogue = Catalogue(db.execute(ASK_CATALOGUE).fetchall())
    assert catalogue.find_effects("SELECT Übertrag()").routines
    assert catalogue.find_effects("DECLARE c CURSOR FOR SELECT claim()").routines == ("claim",)
    with connect() as db, connect() as other:
        db.execute("CREATE VIEW claimed AS SELECT n FROM claims")
        with db.transaction():
            db.execute("LOCK claims")
            other.execute("SET lock_timeout = 1000")
            assert other.execute(ASK_CATALOGUE).rowcount


@pytest.mark.slow
def test_a_default_counts_where_it_is_compared(connect):
    upsert = "INSERT INTO held VALUES (1) ON CONFLICT (id) DO UPDATE SET at = now()"
    guarded = upsert.replace("now()", "excluded.at WHERE held.at < excluded.at")
    clocks = {upsert: False, guarded: True}
    clocks |= {"INSERT INTO bids DEFAULT VALUES": True, "TABLE daily": False}
    clocks |= {"INSERT INTO visits VALUES (1) ON CONFLICT DO NOTHING": True}
    clocks |= {"INSERT INTO hits VALUES (1) ON CONFLICT DO NOTHING": False}
    with connect() as db:
        db.execute("""
            CREATE TABLE held (id int PRIMARY KEY CHECK (id > 0), at timestamptz DEFAULT now());
            CREATE TABLE bids (at timestamptz DEFAULT now() CHECK (at < '2999-01-01'));
            CREATE TABLE visits (who int, day date DEFAULT current_date, UNIQUE (who, day));
            CREATE TABLE hits (id int, day date DEFAULT current_date, UNIQUE (id));
            CREATE INDEX ON hits (day);
            CREATE MATERIALIZED VIEW daily AS SELECT now() AS refreshed""")
        found = {text: notes_clock(partial(db.execute, text)) for text in clocks}
    assert found == clocks


@pytest.mark.slow
def test_stored_times_that_a_later_statement_compares(connect):
    def store_and_run(text):
        db.execute("INSERT INTO spans DEFAULT VALUES")
        db.execute(text)

    with connect() as db:
        db.execute("CREATE TABLE spans (begun timestamptz, ended timestamptz DEFAULT now())")
        compare = "SELECT FROM spans WHERE ended - begun > interval '1 s'"
        assert notes_clock(partial(store_and_run, compare))
        assert notes_clock(partial(store_and_run, compare.replace("interval ", "") + "::interval"))
        assert not notes_clock(partial(db.execute, compare))
        assert not notes_clock(partial(store_and_run, "SELECT begun + interval '1 s' FROM spans"))


@pytest.mark.slow
@pytest.mark.parametrize("has_bug", [False, True])
def test_a_stored_time_that_python_compares(connect, has_bug):
    def call(_):
        time.sleep(0.2)
        before = time.time()
        [stamp] = db.execute("INSERT INTO fresh DEFAULT VALUES RETURNING at").fetchone()
        assert stamp.timestamp() > before - 0.1 and not has_bug

    with connect() as db:
        db.execute("DROP TABLE IF EXISTS fresh; CREATE TABLE fresh (at timestamptz DEFAULT now())")
        result = spectrace.race(list, call, call, invariant=lambda _: True, **OPTIONS | FEW)
    assert (result.verdict == "reject") == has_bug, result


@pytest.mark.slow
def test_a_sleep_before_the_first_comparison_with_the_clock(connect):
    def call(_):
        db.execute("UPDATE visit SET at = now()")
        time.sleep(0.2)
        assert db.execute("SELECT FROM visit WHERE at < now() - interval '0.1 s'").rowcount

    with connect() as db:
        db.execute("CREATE TABLE visit AS SELECT now() AS at")
        result = spectrace.race(list, call, lambda _: 0, observe=len, **OPTIONS | FEW)
    assert result.verdict != "reject", result


@pytest.mark.slow
@pytest.mark.parametrize("condition", ["true", "now() > '2000-01-01'"])
def test_a_trigger_that_logs_the_time(connect, condition):
    with connect() as db:
        db.execute(f"""
            DROP TABLE IF EXISTS items, changes;
            CREATE TABLE items (n int); CREATE TABLE changes (at timestamptz DEFAULT now());
            CREATE OR REPLACE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN INSERT INTO changes SELECT WHERE {condition}; RETURN NULL; END $$;
            CREATE TRIGGER t AFTER UPDATE ON items EXECUTE FUNCTION log()""")
        assert notes_clock(partial(db.execute, "UPDATE items SET n = 1")) == (condition != "true")


def test_storing_the_time_is_not_depending_on_it():
    for text in [
        "SELECT transaction_date, local_time, current_date_of_birth FROM t",
        "UPDATE t SET n = 1, seen = now() WHERE id = 3",
        "INSERT INTO t (a, b, c) VALUES (2031-05-06, CURRENT_TIMESTAMP, -2)",
        "INSERT INTO t VALUES (gen_random_uuid(), 'a-b', now()), (NULL, '', now()) RETURNING id",
        "INSERT INTO t VALUES (now()) ON CONFLICT (a) DO UPDATE SET n = t.j->>'n' WHERE t.n <> 1",
        "BEGIN new.seen = timezone('utc', now()); RETURN new; END",
    ]:
        assert not uses_server_clock(text), text
    for text in [
        "UPDATE t SET seen = now() WHERE ends < now()",
        "UPDATE t SET ends = now() + interval '1 s'",
        "UPDATE t SET n = 1 WHERE day = current_date",
        "INSERT INTO t VALUES (now(), 1 + current_date)",
        "INSERT INTO t VALUES (now() > '2030-01-01')",
        "INSERT INTO t VALUES (now()) ON CONFLICT (a) DO UPDATE SET n = 1 WHERE t.a < now()",
        "INSERT INTO t VALUES (1, now()) ON CONFLICT (a) DO UPDATE SET n = 1 WHERE t.b < excluded.b",
        "UPDATE t SET seen = now() RETURNING seen >= ends",
        "BEGIN new.seen := now(); IF new.seen > old.ends THEN RETURN NULL; END IF; END",
        "BEGIN new.at := now(); IF NOT EXISTS (SELECT FROM l WHERE ends > new.at) THEN END IF; END",
        "SELECT 1 FROM t WHERE ends < UTC_TIMESTAMP",
        "BEGIN new.is_late := new.due < now(); RETURN new; END",
        "BEGIN IF new.due < transaction_timestamp() THEN RETURN NULL; END IF; END",
    ]:
        assert uses_server_clock(text), text


@pytest.mark.slow
def test_a_commit_within_a_trigger_is_listed(connect, postgresql):
    """The trigger counts the claims twice, and a real server lets a commit come in between."""
    schema = """
        CREATE TABLE audits (n int);
        CREATE FUNCTION recount() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE first int; BEGIN
            SELECT count(*) INTO first FROM claims;
            IF current_setting('application_name') = 'held' THEN PERFORM pg_advisory_xact_lock(7);
            END IF;
            IF first < (SELECT count(*) FROM claims) THEN INSERT INTO claims VALUES (2); END IF;
            RETURN NULL; END $$;
        CREATE TRIGGER counted BEFORE INSERT ON audits FOR EACH ROW EXECUTE FUNCTION recount()"""
    with connect() as db:
        db.execute(schema)
    pair = "INSERT INTO audits VALUES (1)", CLAIM
    assert overlap_really(connect, *pair) == 2
    result, seen = race_statements(connect, postgresql, "psycopg", pair)
    assert 2 not in seen and list_steps(result) == {"routine:recount"}, result


@pytest.mark.slow
def test_each_database_has_its_catalogue_and_can_be_dropped(connect):
    def setup():
        admin.execute("DROP DATABASE IF EXISTS further")
        admin.execute("CREATE DATABASE further")
        with connect(dbname="further") as db:
            db.execute("CREATE FUNCTION public.own() RETURNS int LANGUAGE sql AS 'SELECT 1'")

    def call(_):
        for name in "postgres", "further":
            with connect(dbname=name) as db:
                db.execute("SELECT own()" if name == "further" else "SELECT 1")

    # Only a statement that waits needs a lasting connection, and a slow one would look like it.
    with connect() as admin, mock.patch(POLL, 10_000):
        result = spectrace.race(setup, call, call, observe=lambda _: 0, **OPTIONS | FEW)
        admin.execute("DROP DATABASE further")
    assert list_steps(result) == {"routine:own"}, result


@pytest.mark.slow
def test_the_cause_of_a_lost_update_is_no_function_of_the_client(connect):
    def add(db):
        (n,) = db.execute("SELECT n FROM claims").fetchone()
        db.execute("UPDATE claims SET n = %s", [n + 1])
        db.commit()

    with connect() as admin, connect() as one, connect() as other:
        one.autocommit = other.autocommit = False
        result = spectrace.race(
            lambda: admin.execute("DELETE FROM claims; INSERT INTO claims VALUES (0)"),
            *(lambda _: add(one), lambda _: add(other)),
            observe=lambda _: admin.execute("TABLE claims").fetchone(),
            saved=False,
        )
    assert result.verdict == "reject" and result.cause.subject == "`claims`", result


def uses_server_clock(text):
    return find_use_of_time(text).needs_clock


def notes_clock(use):
    """Does a long sleep after this use of a server make `race` list the server's clock?"""

    def call(_):
        use()
        time.sleep(30)

    result = spectrace.race(lambda: None, call, call, observe=lambda _: 0, **OPTIONS | FEW)
    return any(x.subject == "server" for x in result.not_checked)


@pytest.mark.slow
def test_each_use_of_a_servers_clock_is_noticed(connect, redis_url):
    with connect() as db:
        for text in ["SELECT timezone('utc', now())", "TABLE recent", "CALL take()"]:
            assert notes_clock(lambda text=text: db.execute(text)), text
        assert not notes_clock(lambda: db.execute("SELECT n AS expires FROM claims"))
    redis = pytest.importorskip("redis")
    with closing(redis.Redis.from_url(redis_url)) as client:

        def send(text):
            with suppress(redis.ResponseError):  # an older server lacks some
                client.execute_command(*text.split())

        for text in ["EVAL return 0", "hpexpire k 5 FIELDS 1 a", "XAUTOCLAIM s g c 5 0", "TIME"]:
            assert notes_clock(lambda text=text: send(text)), text
        assert not notes_clock(lambda: send("GET expire"))


@pytest.mark.slow
@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("seed", chunks(10))
def test_what_redis_shows_of_a_pipeline_is_found(redis_url, seed, is_async):
    redis, rng = pytest.importorskip("redis"), random.Random(seed)
    pytest.importorskip("redis.asyncio")
    first, second = (
        [("APPEND", "log", side + x) for x in "123"[: rng.randint(2, 3)]] for side in "ab"
    )
    with ExitStack() as stack:
        admin = stack.enter_context(closing(redis.Redis.from_url(redis_url)))
        connection = stack.enter_context(closing(redis.Redis.from_url(redis_url))).connection_pool
        slow = connection.make_connection()
        stack.callback(slow.disconnect)
        admin.delete("log")
        for command, between in zip(first, [second, [], []]):
            slow.send_command(*command)
            slow.read_response()
            for other in between:
                admin.execute_command(*other)
        real, seen = admin.get("log"), set()

        def make_call(commands, transaction):
            def fill(client):
                pipeline = client.pipeline(transaction=transaction)
                for command in commands:
                    pipeline.execute_command(*command)
                return pipeline

            def call(_):
                assert len(fill(admin).execute()) == len(commands)

            async def call_async(_):
                async with redis.asyncio.Redis.from_url(redis_url) as client:
                    assert len(await fill(client).execute()) == len(commands)

            return call_async if is_async else call

        def observe(_):
            seen.add(log := admin.get("log"))
            return log == real

        few = "inconclusive", 20, "order schedules"  # ten are too few for a pass
        for transaction, expected in (True, few), (False, ("reject", 14)):
            calls = (make_call(commands, transaction) for commands in (first, second))
            options = OPTIONS | {"schedules": 10 if transaction else 400}
            result = spectrace.race(lambda: admin.delete("log"), *calls, observe=observe, **options)
            assert judgement(result) == expected and not list_steps(result), result
        assert real in seen


@pytest.mark.slow
def test_a_cancelled_pipeline_is_still_carried_out(redis_url):
    redis = pytest.importorskip("redis")
    pytest.importorskip("redis.asyncio")

    async def write(_):
        async with redis.asyncio.Redis.from_url(redis_url) as client:
            await client.pipeline(transaction=False).incr("left").incr("right").execute()

    async def idle(_):
        await asyncio.sleep(0)

    with closing(redis.Redis.from_url(redis_url)) as admin:
        race = partial(
            spectrace.race,
            lambda: admin.delete("left", "right"),
            *(write, idle),
            observe=lambda _: admin.get("left") == admin.get("right"),
            cancel=[write],
            **OPTIONS,
        )
        result = race()
        with pytest.raises(spectrace.Error, match="no calls have overlapped in") as few:
            race(schedules=5)
    assert few.value.hint == "raise `schedules`"
    assert verdict_despite(result, "order schedules") == "accept", result


@pytest.mark.slow
def test_two_transactions_in_one_pipeline_are_listed(redis_url):
    def call(_):
        pipeline = client.pipeline(transaction=False)
        for command in ["MULTI", "INCR a", "EXEC"] * 2:
            pipeline.execute_command(*command.split())
        pipeline.execute()

    with closing(pytest.importorskip("redis").Redis.from_url(redis_url)) as client:
        result = spectrace.race(lambda: None, call, call, observe=lambda _: 0, **OPTIONS | FEW)
    assert list_steps(result) == {"statements"}, result


def test_only_a_plain_read_is_harmless():
    catalogue = Catalogue([(b"nextval(", True, b"", b""), (b"total(", False, b"select 1", b"")])
    for text in ["SELECT total(), 'update' FROM t", "/* x */ (VALUES (1))", "SET a = 1", ""]:
        assert not catalogue.find_effects(text).may_write, text
    for text in ["SELECT NEXTVAL ('s')", "SELECT 1 FOR SHARE", "EXECUTE p", "CREATE TABLE t ()"]:
        assert catalogue.find_effects(text).may_write, text
