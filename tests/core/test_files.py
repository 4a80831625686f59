"""Files are replaced atomically."""

import os
import resource
import signal
import stat
import subprocess
import sys
from pathlib import Path

import pytest

from spectrace.core.base.files import open_replacement, replace


def test_replaces_and_keeps_mode_and_link(tmp_path):
    file = tmp_path / "a"
    link = tmp_path / "b"
    file.write_text("old")
    file.chmod(0o640)
    link.symlink_to(file)
    replace(link, "new ✓")
    assert file.read_text() == "new ✓"
    assert link.is_symlink()
    assert stat.S_IMODE(file.stat().st_mode) == 0o640
    assert sorted(p.name for p in tmp_path.iterdir()) == ["a", "b"]


def test_a_new_file_has_the_usual_mode(tmp_path):
    replace(tmp_path / "a", b"x")
    (tmp_path / "b").write_bytes(b"x")
    assert (tmp_path / "a").stat().st_mode == (tmp_path / "b").stat().st_mode


def test_an_exception_leaves_the_old_file(tmp_path):
    file = tmp_path / "a"
    file.write_text("old")
    with pytest.raises(KeyboardInterrupt), open_replacement(file) as out:
        out.write(b"half")
        raise KeyboardInterrupt
    assert file.read_text() == "old"
    assert [p.name for p in tmp_path.iterdir()] == ["a"]


def test_a_full_disk_leaves_the_old_file(tmp_path):
    """A limit on the size of files simulates the full disk."""
    file = tmp_path / "a"
    file.write_text("old")
    program = (
        "import sys, pathlib; from spectrace.core.base.files import replace as r; "
        "r(pathlib.Path(sys.argv[1]), b'x' * 100_000)"
    )

    def limit_file_size():
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (4096, 4096))

    done = subprocess.run(
        [sys.executable, "-B", "-c", program, file],
        preexec_fn=limit_file_size,
        capture_output=True,
        text=True,
    )
    assert "OSError" in done.stderr
    assert file.read_text() == "old"
    assert [p.name for p in tmp_path.iterdir()] == ["a"]


def test_devices_are_written_to(tmp_path):
    replace(os.devnull, "x")
    assert not os.path.isfile(os.devnull)


def test_a_file_in_a_read_only_folder_is_overwritten(tmp_path, monkeypatch):
    """Root can write to every folder, so the error is injected."""
    file = tmp_path / "a"
    file.write_text("a much longer old text")

    def refuse(*_):
        raise PermissionError(13, "Permission denied")

    monkeypatch.setattr("spectrace.core.base.files._create_beside", refuse)
    replace(file, "new")
    assert file.read_text() == "new"
    with pytest.raises(PermissionError):
        replace(tmp_path / "b", "new")


def test_dash_is_standard_output(tmp_path, capfdbinary, monkeypatch):
    monkeypatch.chdir(tmp_path)
    program = (
        "import pathlib; from spectrace.core.base.files import replace; print('a'); "
        "replace(pathlib.Path('-'), 'b')"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert done.stdout == "a\nb"
    assert not list(tmp_path.iterdir())


def test_a_pipe_is_written_to():
    out, into = os.pipe()
    replace(Path(f"/dev/fd/{into}"), "text")
    assert os.read(out, 10) == b"text"
    os.close(out)
    os.close(into)
