import contextlib
import os
import random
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


SCHEMA = """create table c(n, at default current_timestamp); insert into c(n) values (0);"""
OBSERVE = "select n from c"


def add(_):
    for attempt in range(8):
        with connect() as db:
            n = db.execute("select n from c").fetchone()[0]
            if run(db, "update c set n = ?, at = current_timestamp where n = ?", n + 1, n).rowcount:
                return n
        time.sleep(2**attempt * random.uniform(0.5, 1))
    return None


CALLS = [add, add, add]


def run(db, sql, *args):
    return db.execute(sql, args or ())


def observe(_):
    with connect() as db:
        return db.execute(OBSERVE).fetchall()


result = spectrace.race(setup, *CALLS, observe=observe, saved=False, schedules=60, strict=True)
print(result)
print("verdict:", result.verdict, "exit:", result.exit)
sys.exit(result.exit)
