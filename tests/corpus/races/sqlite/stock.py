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


SCHEMA = """create table stock(n, updated_at default current_timestamp); insert into stock(n) values (1);
create table orders(item, created_at default (datetime('now')));
create trigger t after update of n on stock begin update stock set updated_at = datetime('now'); end;"""
OBSERVE = "select n from stock"


def buy(_):
    with connect() as db:
        time.sleep(0.2)  # the payment provider
        db.execute("begin immediate")
        n = db.execute("select n from stock").fetchone()[0]
        if n > 0:
            db.execute("update stock set n = n - 1")
            db.execute("insert into orders(item) values ('tea')")
        db.execute("commit")
        return n > 0


CALLS = [buy, buy]


def run(db, sql, *args):
    return db.execute(sql, args or ())


def observe(_):
    with connect() as db:
        return db.execute(OBSERVE).fetchall()


result = spectrace.race(setup, *CALLS, observe=observe, saved=False, schedules=60, strict=True)
print(result)
print("verdict:", result.verdict, "exit:", result.exit)
sys.exit(result.exit)
