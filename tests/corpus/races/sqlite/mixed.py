import contextlib
import os
import sqlite3
import sys
import tempfile
import time
from datetime import datetime, timedelta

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


SCHEMA = """create table code(c, made default current_timestamp, used default 0);"""
OBSERVE = "select count(*), sum(used) from code"


def verify(_):
    with connect() as db:
        time.sleep(120)
        i = db.execute("insert into code(c) values (1)").lastrowid
        time.sleep(5)
        made = run(db, "select made from code where rowid = ?", i).fetchone()[0]
        assert datetime.utcnow() - datetime.fromisoformat(made) < timedelta(minutes=5)
        run(db, "update code set used = 1 where rowid = ?", i)


CALLS = [verify, verify]


def run(db, sql, *args):
    return db.execute(sql, args or ())


def observe(_):
    with connect() as db:
        return db.execute(OBSERVE).fetchall()


result = spectrace.race(setup, *CALLS, observe=observe, saved=False, schedules=60, strict=True)
print(result)
print("verdict:", result.verdict, "exit:", result.exit)
sys.exit(result.exit)
