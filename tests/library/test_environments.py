"""Closed folders, many open files, and other installers."""

import errno
import mmap
import os
import resource
import shlex
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

import spectrace
from spectrace.core.base import cache, installing, threads
from spectrace.core.base.python_process import python_command
from spectrace.core.engines.native.searching import memory
from spectrace.core.system.native import measure_stack
from spectrace.drivers.process.child import Child
from spectrace.logs.files.tail import Pipe


@pytest.fixture
def closed(tmp_path, monkeypatch):
    """A folder that cannot be entered, not even by root."""
    stat = os.stat

    def refuse(path, **options):
        if str(path).startswith(f"{tmp_path}/closed/"):
            raise OSError(errno.EACCES, os.strerror(errno.EACCES), str(path))
        return stat(path, **options)

    (tmp_path / "closed").mkdir()
    (tmp_path / "Main.tla").write_text("---- MODULE Main ----\nEXTENDS Other\n====\n")
    monkeypatch.setattr(os, "stat", refuse)
    return tmp_path / "closed"


CALLS = {
    "spec": lambda folder: spectrace.check(folder / "a.spec"),
    "library": lambda folder: spectrace.check(folder.parent / "Main.tla", library=[folder]),
    "log": lambda folder: spectrace.validate("peterson", folder / "a.ndjson"),
    "history": lambda folder: spectrace.linearizable(folder / "a.edn"),
    "driver": lambda folder: spectrace.drive(folder / "a.py"),
}


@pytest.mark.parametrize("name", CALLS)
def test_a_file_in_a_closed_folder_is_not_missing(closed, name):
    with pytest.raises(spectrace.UsageError, match="permission denied"):
        CALLS[name](closed)


def test_a_subfolder_that_cannot_be_listed_is_no_pass(closed, monkeypatch):
    iterdir = type(closed).iterdir

    def refuse(folder):
        if folder == closed:
            raise OSError(errno.EACCES, os.strerror(errno.EACCES), str(folder))
        return iterdir(folder)

    monkeypatch.setattr(type(closed), "iterdir", refuse)
    with pytest.raises(spectrace.UsageError, match=r"cannot read .*closed"):
        spectrace.test(closed.parent)


@pytest.mark.parametrize("variable", ["HOME", "XDG_CACHE_HOME"])
def test_the_cache_avoids_a_closed_folder(closed, variable, monkeypatch):
    monkeypatch.delenv("SPECTRACE_CACHE_DIR", raising=False)
    monkeypatch.delenv("XDG_CACHE_HOME", raising=False)
    monkeypatch.setenv(variable, str(closed / "home"))
    monkeypatch.setenv("TMPDIR", str(closed.parent))
    monkeypatch.setattr(cache, "_warned", [])
    assert cache.read("name") is None
    cache.write("name", b"data")
    assert cache.read("name") == b"data"


def test_pipes_beside_many_open_files():
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    with ExitStack() as stack:
        resource.setrlimit(resource.RLIMIT_NOFILE, (max(limits[0], 2048), limits[1]))
        stack.callback(resource.setrlimit, resource.RLIMIT_NOFILE, limits)
        for _ in range(1024):
            stack.enter_context(open(os.devnull))
        child = Child(["cat"])
        stack.callback(child.stop)
        assert child.exchange(b"x" * 300_000, None) == b"x" * 300_000
        reader, writer = os.pipe()
        pipe = Pipe(stack.enter_context(open(reader, "rb")))
        assert pipe.read().data == b""
        os.write(writer, b"line")
        os.close(writer)
        assert (pipe.read().data, pipe.read().data, pipe.has_ended) == (b"line", b"", True)


def test_hints_install_into_the_running_environment(tmp_path, monkeypatch):
    def suggest(has_pip):
        monkeypatch.setattr(installing, "find_spec", lambda _: has_pip)
        return shlex.split(installing.suggest_install("a>=2"))

    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    assert suggest(True) == [sys.executable, "-m", "pip", "install", "a>=2"]
    assert suggest(False) == ["uv", "pip", "install", "--python", sys.executable, "a>=2"]
    (tmp_path / "pipx_metadata.json").touch()
    assert suggest(True) == ["pipx", "inject", tmp_path.name, "a>=2"]


DEEP = """---- MODULE Deep ----
EXTENDS Naturals
VARIABLES x, y
RECURSIVE Up(_)
Up(n) == IF n = 0 THEN 0 ELSE Up(n + 1) + 1
Init == x = 0 /\\ y = 0
Next == x' \\in {2 * x, 2 * x + 1} /\\ y' = IF x < 30000 THEN 0 ELSE Up(1 + y)
====
"""
IN_SMALL_THREAD = """
import spectrace, sys, threading
threading.stack_size(1 << 20)
threading.Thread(target=lambda: print(spectrace.check(sys.argv[1], threads=2))).start()
"""


@pytest.mark.slow
def test_endless_recursion_in_a_thread_with_a_small_stack(tmp_path):
    (tmp_path / "Deep.tla").write_text(DEEP)
    (tmp_path / "Deep.cfg").write_text("INIT Init NEXT Next")
    command = python_command(IN_SMALL_THREAD, str(tmp_path / "Deep.tla"))
    assert "the recursion is too deep" in subprocess.check_output(command, text=True)


def test_a_child_ignores_entries_of_the_path_that_are_no_strings(tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "path", [tmp_path, *sys.path])
    assert subprocess.check_output(python_command("print(1)"), text=True) == "1\n"


def test_own_threads_have_large_stacks():
    before = threading.stack_size(1 << 18)
    try:
        with threads.start_pool(1) as pool, ThreadPoolExecutor(1) as plain:
            own, other = (x.submit(measure_stack).result() for x in (pool, plain))
    finally:
        threading.stack_size(before)
    assert other < threads.STACK_BYTES <= own


def test_pages_are_freed_where_advice_is_ignored(monkeypatch):
    monkeypatch.setattr(mmap, "MADV_DONTNEED", mmap.MADV_NORMAL)
    page = mmap.PAGESIZE
    region = memory.Region(3 * page, 3 * page)
    data = region.view("u1", 3 * page)
    data[:] = 1
    region.release(page, 2 * page + 5)
    assert data.reshape(3, -1).sum(axis=1).tolist() == [page, 0, page]


@pytest.mark.parametrize("megabytes", [200, 500, 1000, 64_000])
def test_the_default_memory_leaves_room_for_the_program(megabytes):
    assert megabytes / 4 < memory.choose_budget(megabytes << 20) >> 20 < megabytes - 128


def test_the_time_limit_applies_with_a_frozen_clock(monkeypatch):
    monkeypatch.setattr(time, "perf_counter", lambda: 1e9)
    large = {"sizes": {"RM": 14}, "engine": "python", "max_states": 50_000}
    assert spectrace.check("two_phase_commit", **large, time_limit=0.05).stopped_by == "time"
