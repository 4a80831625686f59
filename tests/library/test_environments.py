"""Closed folders, many open files, and other installers."""

import errno
import os
import resource
import shlex
import sys
from contextlib import ExitStack

import pytest

import spectrace
from spectrace.base import cache, installing
from spectrace.conformance.logs.tail import Pipe
from spectrace.testing.process.child import Child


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


@pytest.mark.parametrize("variable", ["HOME", "XDG_CACHE_HOME"])
def test_the_cache_avoids_a_closed_folder(closed, variable, monkeypatch):
    monkeypatch.delenv("SPECTRACE_CACHE_DIR", raising=False)
    monkeypatch.delenv("XDG_CACHE_HOME", raising=False)
    monkeypatch.setenv(variable, str(closed / "home"))
    monkeypatch.setenv("TMPDIR", str(closed.parent))
    monkeypatch.setattr(cache, "_warned", [])
    assert cache.is_new()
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
