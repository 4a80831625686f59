"""What drivers rely on in CPython. A release that adds a method or an opcode fails here."""

import dis
import queue
import sqlite3
import sys
import threading
from contextlib import closing
from itertools import product
from random import Random

import pytest

import spectrace
from spectrace.races import lines
from spectrace.races.primitives import BOUND_BY_CONDITION, PRIMITIVES
from spectrace.races.sqlite import SQLITE
from spectrace.races.tracing import TOOL_IDS
from spectrace.testing import Driver, DriverError, action
from spectrace.testing.concurrent import switch

# The public members that need no switch: they neither wait for another thread nor affect one.
UNPATCHED = {
    type(threading.Lock()): "",
    type(threading.RLock()): "",
    queue.SimpleQueue: "",
    # `iterdump` calls `execute`.
    sqlite3.Connection: """create_aggregate create_collation create_function create_window_function
        cursor enable_load_extension getconfig getlimit in_transaction interrupt
        iterdump load_extension row_factory set_authorizer set_progress_handler set_trace_callback
        setconfig setlimit text_factory total_changes""",
    sqlite3.Cursor: """arraysize connection description lastrowid row_factory rowcount
        setinputsizes setoutputsize""",
    sqlite3.Blob: "seek tell",
}
MODES = [{"isolation_level": None}, {"isolation_level": "DEFERRED"}]
MODES += [mode | {"autocommit": value} for mode, value in product(MODES, (False, True))]


@pytest.fixture(scope="module")
def drive(tmp_path_factory):
    file = tmp_path_factory.mktemp("versions") / "lamp.spec"
    file.write_text("protocol lamp\nvar lit: bool = false\naction Flip\n    lit := not lit\n")
    spec = spectrace.bind(file)
    return lambda base, **options: spectrace.drive(
        type("Lamp", (base,), {}, spec=spec), saved=False, steps=10, **options
    )


class Switching(Driver):
    checks_itself = True

    @action
    def Flip(self):
        switch("flip")


@pytest.mark.parametrize("kind", UNPATCHED)
def test_every_public_member_is_classified(kind):
    public = {name: member for name, member in vars(kind).items() if name[0].islower()}
    with PRIMITIVES, SQLITE:
        unpatched = {name for name, member in public.items() if vars(kind)[name] is member}
    assert unpatched == public.keys() & UNPATCHED[kind].split()


def test_a_condition_keeps_no_other_method_of_its_lock():
    kept = {name for name, member in vars(threading.Condition()).items() if callable(member)}
    assert kept == {*BOUND_BY_CONDITION, "_is_owned"}


def test_every_opcode_that_stores_or_calls_is_classified():
    names = {name for name in dis.opmap if name.startswith(("STORE", "CALL", "BEFORE"))}
    others = names - {*lines.STORES, *lines.CALLS, *lines.ENTRIES}
    assert all(name.startswith(("STORE_FAST", "STORE_NAME", "CALL_INTRINSIC")) for name in others)
    for line in ("a.b += 1", "a[0] += 1", "a[:] = a + b", "f(a + 1)", "f(b=a + 1)", "f(*a + b)"):
        assert len(lines._find_uses(compile(line, "", "exec"))) == 1, line
    assert lines.find_exits(compile("with a:\n b", "", "exec"))


@pytest.mark.parametrize("lock", [threading.Lock(), threading.RLock(), threading.Condition()])
def test_threads_switch_while_one_polls_a_lock(drive, lock):
    class Polling(Switching):
        def Flip(self):
            while lock.locked():
                pass
            with lock:
                switch("held")

    assert drive(Polling, threads=2, schedules=10).verdict == "accept"


def test_annotations_are_neither_evaluated_nor_assertions(drive):
    text = """class Annotated(Driver):
    lit: bool
    def __init__(self) -> Unknown: pass
    def setup(self, size: int.unknown = 1): pass
    @action
    def Flip(self) -> Unknown:
        type Alias = int
        def inner[T: int](x: T): pass
"""
    names = {"Driver": Driver, "action": action, "__name__": __name__}
    exec(text, names)
    with pytest.raises(DriverError, match="nothing was checked"):
        drive(names["Annotated"])


def use_database(mode, seed):
    """What random operations do to a database."""
    random = Random(seed)
    insert = "insert into t values (1)"
    history = []
    with closing(sqlite3.connect(":memory:", **mode)) as db:
        db.execute("create table t(x)")
        db.commit()
        operations = [
            lambda: db.execute(random.choice([insert, insert, "begin", "commit"])),
            lambda: db.executemany(insert, [(), ()]),
            lambda: db.executescript(random.choice([insert, f"begin; {insert}", f"{insert}; ?"])),
            lambda: db.__exit__(random.choice([None, OSError]), None, None),
            lambda: setattr(db, "isolation_level", random.choice([None, ""])),
            db.commit,
            db.rollback,
        ]
        for operation in random.choices(operations, k=12):
            try:
                operation()
            except sqlite3.Error as error:
                history.append(str(error))
            rows = db.execute("select count(*) from t").fetchall()
            history.append((rows, db.in_transaction, db.isolation_level))
    return history


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("mode", MODES, ids=str)
def test_sqlite_has_the_same_transactions_under_the_scheduler(drive, mode):
    histories = []

    class Using(Switching):
        def setup(self):
            histories[:] = histories or [use_database(mode, seed) for seed in range(40)]

    assert drive(Using, threads=2, schedules=6).verdict == "accept"
    assert histories == [use_database(mode, seed) for seed in range(40)]


@pytest.mark.parametrize("autocommit", [True, sqlite3.LEGACY_TRANSACTION_CONTROL])
def test_a_transaction_that_a_call_leaves_open_is_rolled_back(autocommit):
    with closing(sqlite3.connect(":memory:", autocommit=autocommit, check_same_thread=False)) as db:
        db.execute("create table t(x)")

        def insert(_):
            db.execute("begin")
            db.execute("insert into t values (1)")

        spectrace.race(list, insert, len, invariant=lambda _: True, saved=False, schedules=3)
        assert not db.in_transaction and not db.execute("select * from t").fetchall()


def test_a_connection_without_autocommit_keeps_a_transaction_after_that():
    with closing(sqlite3.connect(":memory:", autocommit=False, check_same_thread=False)) as db:
        db.execute("create table t(x)")
        db.commit()

        def insert(_):
            db.execute("insert into t values (1)")

        spectrace.race(list, insert, len, invariant=lambda _: True, saved=False, schedules=3)
        assert db.in_transaction and not db.execute("select * from t").fetchall()


def test_a_subclass_of_rlock_excludes_while_another_tool_monitors():
    class Guard(type(threading.RLock())):
        count = 0

    def add(guard):
        with guard:
            guard.count += 1

    sys.monitoring.use_tool_id(TOOL_IDS[0], "another")
    try:
        result = spectrace.race(Guard, add, add, invariant=lambda x: x.count == 2, saved=False)
    finally:
        sys.monitoring.free_tool_id(TOOL_IDS[0])
    assert result.verdict == "accept"


@pytest.mark.slow
def test_copies_blobs_and_implied_commits_wait_for_a_locked_database(drive, tmp_path):
    def connect():
        return closing(sqlite3.connect(tmp_path / "db", timeout=1000))

    with connect() as db:
        db.executescript("create table t(x); insert into t values (x'07')")

    class Copying(Switching):
        def Flip(self):
            with connect() as db, closing(sqlite3.connect(":memory:")) as copy:
                db.executescript("pragma synchronous = off; begin exclusive; commit")
                db.backup(copy)
                with db.blobopen("t", "x", 1, readonly=True) as blob:
                    assert blob.read() == b"\7"
                db.execute("insert into t values (1)")
                db.isolation_level = None

    assert drive(Copying, threads=2, schedules=12).verdict == "accept"
