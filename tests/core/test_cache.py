"""The cache on disk returns only intact entries that no other user could have written.

A missing cache is not an error.
"""

from __future__ import annotations

import fcntl
import os
from pathlib import Path

import pytest

from spectrace.core.base import cache


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The cache folder.  The fallback in the temporary folder is not available."""
    monkeypatch.setenv("SPECTRACE_CACHE_DIR", str(tmp_path / "made"))
    monkeypatch.setenv("TMPDIR", str(tmp_path / "nowhere"))
    monkeypatch.setattr(cache, "_warned", [])
    return tmp_path / "made" / "spectrace" / "compiled"


def only(folder: Path) -> Path:
    (file,) = folder.iterdir()
    return file


def test_written_data_is_read_back(folder: Path, capsys: pytest.CaptureFixture[str]):
    assert cache.read("a") is None
    cache.write("a", b"code")
    cache.write("b", b"")
    assert (cache.read("a"), cache.read("b"), cache.read("c")) == (b"code", b"", None)
    assert capsys.readouterr().err == ""
    assert folder.stat().st_mode & 0o777 == 0o700


def test_the_lock_is_exclusive(folder: Path):
    with cache.lock_entry("a"):
        (lock,) = folder.glob("*.lock")
        with open(lock) as file, pytest.raises(BlockingIOError):
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    with open(lock) as file:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)


def test_the_lock_does_not_block_without_a_folder(folder: Path, tmp_path: Path):
    (tmp_path / "made").write_text("no folder")
    with cache.lock_entry("a"), cache.lock_entry("a"):
        pass


@pytest.mark.parametrize("damage", [b"", b"x", b"\0" * 36], ids=["empty", "short", "another"])
def test_a_damaged_file_is_ignored_and_overwritten(folder: Path, damage: bytes):
    cache.write("a", b"code")
    only(folder).write_bytes(damage)
    assert cache.read("a") is None
    cache.write("a", b"new")
    assert cache.read("a") == b"new"


def test_a_file_moved_to_another_name_is_ignored(folder: Path):
    cache.write("a", b"code")
    mine = only(folder)
    cache.write("b", b"other")
    other = next(file for file in folder.iterdir() if file != mine)
    os.replace(mine, other)
    assert cache.read("b") is None


@pytest.mark.parametrize("place", ["file", "folder", "above"])
def test_a_file_that_others_can_write_is_ignored(folder: Path, place: str):
    cache.write("a", b"code")
    {"file": only(folder), "folder": folder, "above": folder.parent}[place].chmod(0o777)
    assert cache.read("a") is None


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can change the owner of a file")
def test_a_file_of_another_user_is_ignored(folder: Path):
    cache.write("a", b"code")
    os.chown(only(folder), 12345, -1)
    assert cache.read("a") is None


def test_links_and_folders_are_ignored(folder: Path, tmp_path: Path):
    cache.write("a", b"code")
    file = only(folder)
    file.rename(tmp_path / "elsewhere")
    file.symlink_to(tmp_path / "elsewhere")
    assert cache.read("a") is None
    file.unlink()
    file.mkdir()
    assert cache.read("a") is None


def test_an_unusable_cache_gives_one_warning(folder: Path, capsys: pytest.CaptureFixture[str]):
    folder.parent.parent.write_text("a file where the folder should be")
    cache.write("a", b"code")
    cache.write("b", b"code")
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith("warning: compiled code is not kept") and "SPECTRACE_CACHE_DIR" in line


def test_the_temporary_folder_is_the_fallback(
    folder: Path, tmp_path: Path, monkeypatch, capsys: pytest.CaptureFixture[str]
):
    folder.parent.parent.write_text("a file where the folder should be")
    (tmp_path / "nowhere").mkdir()
    cache.write("a", b"code")
    assert cache.read("a") == b"code"
    assert f"kept in {tmp_path / 'nowhere'}" in capsys.readouterr().err


def test_many_writes_of_one_process_keep_to_the_limit(
    folder: Path, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(cache, "MAX_FILES", 256)
    for n in range(270):
        cache.write(str(n), b"code")
    assert len(list(folder.iterdir())) <= 258


def test_only_the_newest_are_kept(folder: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(cache, "MAX_FILES", 3)
    for n in range(6):
        cache.write(str(n), b"code")
        os.utime(max(folder.iterdir(), key=lambda p: p.stat().st_mtime_ns), (n, n))
    assert [n for n in range(6) if cache.read(str(n))] == [3, 4, 5]
