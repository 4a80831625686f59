import contextlib
import os
import sqlite3
import sys
import tempfile
import time

import spectrace

folder = tempfile.TemporaryDirectory()
PATH = os.path.join(folder.name, "app.db")


def connect(timeout=5):
    db = sqlite3.connect(PATH, isolation_level=None, timeout=timeout)
    db.execute("pragma synchronous = off")
    return contextlib.closing(db)


def setup():
    with contextlib.suppress(FileNotFoundError):
        os.remove(PATH)
    with connect() as db:
        db.executescript(SCHEMA)


SCHEMA = """create table job(id default 1, owner, at, done default 0, paid default 0); insert into job default values;
create trigger t after update of owner on job begin update job set at = julianday('now'); end;
create view free as select id from job
where not done and (owner is null or (julianday('now') - at) * 86400 > 0.3);"""
OBSERVE = "select paid from job"


def work(me):
    with connect() as db:
        if not db.execute(
            f"update job set owner = '{me}' where id in (select id from free)"
        ).rowcount:
            return
        time.sleep(0.7)
        db.execute("update job set done = true, paid = paid + 1")


def first(_):
    work("a")


def second(_):
    time.sleep(0.5)
    work("b")


CALLS = [first, second]


def run(db, sql, *args):
    return db.execute(sql, args or ())


def observe(_):
    with connect() as db:
        return db.execute(OBSERVE).fetchall()


result = spectrace.race(
    setup,
    *CALLS,
    observe=observe,
    saved=False,
    schedules=12,
    not_checked=["order:schedules"],
    strict=True,
    invariant=lambda rows: rows[0][0] == 1,
)
print(result)
print("verdict:", result.verdict, "exit:", result.exit)
sys.exit(result.exit)
