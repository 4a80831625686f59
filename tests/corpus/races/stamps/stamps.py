"""Two equal calls sleep, and write to a table whose rows have the server's time."""

import os
import sys
import time

import psycopg

import spectrace

TABLE = "CREATE TABLE t (id int PRIMARY KEY, n int DEFAULT 0, at timestamptz DEFAULT now());"
TOUCH = """CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql
    AS $$ BEGIN NEW.at = now(); RETURN NEW; END $$;
    CREATE TRIGGER touch BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION touch()"""
CASES = {
    "default": ("", "INSERT INTO t (id) VALUES (2) ON CONFLICT DO NOTHING"),
    "trigger": (TOUCH, "UPDATE t SET n = n + 1"),
    "upsert": ("", "INSERT INTO t VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 1, at = now()"),
    "view": ("CREATE VIEW v AS SELECT id, n FROM t", "UPDATE v SET n = n + 1"),
    "lost": (TOUCH, "UPDATE t SET n = {n} + 1"),
}
schema, write = CASES[sys.argv[1]]


def run(text):
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        cursor = db.execute(text)
        return cursor.fetchall() if cursor.description else cursor.rowcount


def call(_):
    [(n,)] = run("SELECT n FROM t WHERE id = 1")
    time.sleep(0.05)
    return run(write.format(n=n))


run(TABLE + schema)
result = spectrace.race(
    lambda: run("DELETE FROM t; INSERT INTO t VALUES (1)"),
    call,
    call,
    observe=lambda _: run("SELECT id, n FROM t ORDER BY id"),
    schedules=10,
    saved=False,
)
print(result)
sys.exit(result.exit)
