"""Two buyers each take an item from the stock, with or without a row lock."""

import os
import sys
import time

import psycopg

import spectrace

SCHEMAS = {
    "plain": "CREATE TABLE stock(items int)",
    "legacy": "CREATE TABLE stock(items int)",
    "stamped": "CREATE TABLE stock(items int, listed_at timestamptz NOT NULL DEFAULT now())",
    "audited": """
        CREATE TABLE stock(items int);
        CREATE TABLE delisted(items int);
        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
            AS $$ BEGIN INSERT INTO delisted VALUES (old.items); RETURN NULL; END $$;
        CREATE TRIGGER note AFTER DELETE ON stock FOR EACH ROW EXECUTE FUNCTION note()""",
}
schema, locking = sys.argv[1:]
url = os.environ["DATABASE_URL"]
with psycopg.connect(url, autocommit=True) as server:
    encoding = "SQL_ASCII" if schema == "legacy" else "UTF8"
    server.execute(f"CREATE DATABASE shop ENCODING '{encoding}' TEMPLATE template0")
admin = psycopg.connect(url, dbname="shop", autocommit=True)
admin.execute(SCHEMAS[schema] + "; INSERT INTO stock VALUES (0)")


def buy(_):
    time.sleep(0.2)  # a backoff
    with psycopg.connect(url, dbname="shop") as database:
        lock = "FOR UPDATE" if locking == "locked" else ""
        (items,) = database.execute(f"SELECT items FROM stock {lock}").fetchone()
        database.execute("UPDATE stock SET items = %s", [items - 1])


result = spectrace.race(
    lambda: admin.execute("UPDATE stock SET items = 5"),
    buy,
    buy,
    observe=lambda _: admin.execute("SELECT items FROM stock").fetchone(),
    switch_in=["__main__"],
    schedules=30,
    strict=True,
    saved=False,
)
print(result)
sys.exit(result.exit)
