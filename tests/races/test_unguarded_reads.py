"""Races that need a switch at a read: of a file, a stream, a cursor or a primitive's state."""

import functools
import os
import socket
import sqlite3
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import spectrace

pytestmark = pytest.mark.slow
race = functools.partial(spectrace.race, saved=False, strict=True, shrink=False)


def assert_race(*functions, **options):
    result = race(*functions, **options)
    assert result.verdict == "reject" and result.failure_switches, result


# files


@pytest.fixture
def make_entry(tmp_path):
    """A `setup` that writes the same file in each schedule."""
    entry = tmp_path / "cache" / "entry"
    entry.parent.mkdir()

    def setup():
        entry.write_text("tea")
        return entry

    return setup


def test_a_file_vanishes_after_it_was_listed(make_entry):
    def measure(entry):
        with os.scandir(entry.parent) as entries:
            return sum(each.stat().st_size for each in entries)

    assert_race(make_entry, measure, Path.unlink)


@pytest.mark.parametrize("remove", [Path.unlink, os.remove], ids=["patched", "original"])
def test_a_file_is_read_through_a_link(make_entry, tmp_path, remove):
    (tmp_path / "current").symlink_to("cache")
    linked = tmp_path / "current" / "entry"
    assert_race(make_entry, lambda _: linked.exists() and linked.read_text(), remove)


def test_the_working_directory_is_listed(make_entry, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path / "cache")
    assert_race(make_entry, lambda _: os.listdir() == os.listdir(), Path.unlink)


def test_the_size_of_an_open_file_changes(make_entry):
    def is_stable(_):
        return os.fstat(file.fileno()).st_size == os.fstat(file.fileno()).st_size

    with make_entry().open() as file:
        assert_race(make_entry, is_stable, lambda entry: os.truncate(entry, 0))


def test_each_schedule_has_a_new_folder(tmp_path):
    def setup():
        return Path(tempfile.mkdtemp(dir=tmp_path), "inbox")

    def create(inbox):
        inbox.mkdir(exist_ok=True)

    assert_race(setup, lambda inbox: inbox.exists() == inbox.exists(), create)
    result = race(setup, create, create, observe=Path.exists)
    assert result.exit == 0 and result.exhaustive, result


# streams and cursors


@pytest.mark.verdict
def test_two_calls_read_from_one_socket():
    def setup():
        reader, writer = socket.socketpair()
        with writer:
            writer.sendall(b"aabb")
        return reader

    def receive(reader):
        return reader.recv(1) + reader.recv(1)

    assert_race(setup, receive, receive, teardown=lambda reader: reader.close())


def test_two_calls_read_from_one_descriptor():
    def setup():
        reader, writer = os.pipe()
        os.write(writer, b"aabb")
        os.close(writer)
        return reader

    def receive(reader):
        return os.read(reader, 1) + os.read(reader, 1)

    assert_race(setup, receive, receive, teardown=os.close)


def test_a_shared_connection_changes_the_later_rows_of_a_query():
    def setup():
        db = sqlite3.connect(":memory:", check_same_thread=False, isolation_level=None)
        db.execute("create table accounts (id integer primary key, balance)")
        db.executemany("insert into accounts values (?, 10)", [[n] for n in range(6)])
        return db

    def add_up(db):
        return sum(balance for (balance,) in db.execute("select balance from accounts"))

    def transfer(db):
        db.execute("update accounts set balance = balance + (id = 5) - (id = 3)")

    assert_race(setup, add_up, transfer, teardown=lambda db: db.close())


# primitives


def test_a_property_of_a_barrier_takes_no_lock():
    def abort_once(barrier):
        is_first = not barrier.broken
        barrier.abort()
        return is_first

    assert_race(lambda: threading.Barrier(2), abort_once, abort_once)


def test_the_value_of_a_semaphore_is_read_without_its_lock():
    def signal(semaphore):
        if semaphore._value == 0:
            semaphore.release()

    assert_race(lambda: threading.Semaphore(0), signal, signal, observe=lambda x: x._value)


def test_a_pool_is_shut_down_after_it_was_asked():
    def submit(pool):
        return pool._shutdown or pool.submit(int).result()

    assert_race(lambda: ThreadPoolExecutor(1), submit, lambda pool: pool.shutdown())


def test_a_thread_is_started_unless_it_is_listed():
    class Pump(threading.Thread):
        pass

    def start_once(stop):
        is_first = not any(isinstance(thread, Pump) for thread in threading.enumerate())
        if is_first:
            Pump(target=stop.wait).start()
        return is_first

    assert_race(threading.Event, start_once, start_once, teardown=lambda stop: stop.set())
