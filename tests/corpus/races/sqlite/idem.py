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


SCHEMA = """create table pay(k primary key, transaction_date default current_date);
create table audit(k, at default (julianday('now')));
create trigger a after insert on pay begin insert into audit(k) values (new.k); end;"""
OBSERVE = "select k from audit"


def pay(_):
    with connect() as db:
        new = db.execute("insert or ignore into pay(k) values ('k1')").rowcount
        time.sleep(1)
        return new


CALLS = [pay, pay, pay]


def run(db, sql, *args):
    return db.execute(sql, args or ())


def observe(_):
    with connect() as db:
        return db.execute(OBSERVE).fetchall()


result = spectrace.race(setup, *CALLS, observe=observe, saved=False, schedules=120, strict=True)
print(result)
print("verdict:", result.verdict, "exit:", result.exit)
sys.exit(result.exit)
