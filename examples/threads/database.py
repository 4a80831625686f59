"""Transactions in the PostgreSQL database at $DATABASE_URL, in a schema of their own."""

import atexit
import os
from contextlib import contextmanager

import psycopg

SCHEMA = "spectrace_examples"
idle = []


@contextmanager
def transaction(level="READ COMMITTED"):
    try:
        db = idle.pop()
    except IndexError:
        db = psycopg.connect(os.environ["DATABASE_URL"], options=f"-c search_path={SCHEMA}")
        atexit.register(db.close)
    try:
        db.isolation_level = psycopg.IsolationLevel[level.replace(" ", "_")]
        with db.transaction():
            yield db
    finally:
        idle.append(db)


def execute(statement, *values):
    """Runs one statement in a transaction of its own, and returns its rows."""
    with transaction() as db:
        cursor = db.execute(statement, values or None)
        return cursor.fetchall() if cursor.description else []


def create(**tables):
    """Makes empty tables with these columns."""
    execute(
        f"CREATE SCHEMA IF NOT EXISTS {SCHEMA};"
        + "".join(
            f"CREATE TABLE IF NOT EXISTS {name} ({columns}); DELETE FROM {name};"
            for name, columns in tables.items()
        )
    )
