"""Saved failures survive parallel tests, interruptions, full disks and files of other versions."""

import errno
import json
import os
import threading
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context

import pytest

from spectrace.core.base import files
from spectrace.drivers import saved
from spectrace.drivers.runner import REPORTS_INTERRUPT


@pytest.fixture
def drive(drive_shelf, shelves, tmp_path):
    """Drives code that fails in step number `bad`, or in none. `on_failure` is called then."""

    def setup(self, bad, on_failure):
        shelves["spec"].setup(self)
        self.bad = bad
        self.on_failure = on_failure

    def after_put(self, i):
        if self.bad is not None and self.steps >= self.bad:
            self.on_failure()
            raise OverflowError

    def drive(bad, on_failure=int, shrink=False, **options):
        members = {"setup": setup, "after_put": after_put}
        fixtures = {"bad": bad, "on_failure": on_failure}
        return drive_shelf(members, saved=tmp_path, fixtures=fixtures, shrink=shrink, **options)

    return drive


def read(folder):
    return [entry for file in folder.glob("*.json") for entry in json.loads(file.read_text())]


@pytest.mark.slow
def test_only_the_shrunk_failure_is_kept(drive, tmp_path):
    for _ in range(2):
        result = drive(4, shrink=True)
        (entry,) = read(tmp_path)
        assert (entry["version"], entry["steps"]) == (1, result.inputs)


def test_a_note_in_the_file_is_kept(drive, tmp_path):
    drive(3).saved_in.write_text('[{"steps": ["Put(0)"], "note": "from the outage"}]')
    assert not drive(2).warnings and read(tmp_path)[1]["note"] == "from the outage"


@pytest.mark.slow
def test_parallel_tests_keep_each_others_failures(drive, tmp_path, monkeypatch):
    monkeypatch.setattr(saved, "MAX_SAVED", 2)
    together = threading.Barrier(4)

    def run(bad):
        return drive(bad, together.wait).inputs

    with ThreadPoolExecutor(4) as pool:
        found = list(pool.map(run, range(1, 5)))
    assert sorted(entry["steps"] for entry in read(tmp_path)) == sorted(found)
    for bad, inputs in enumerate(found, 1):
        assert drive(bad).phases == {"saved": len(inputs)}


@pytest.mark.slow
def test_a_test_keeps_its_latest_failures(drive_shelf, tmp_path, monkeypatch):
    monkeypatch.setattr(saved, "MAX_SAVED", 2)
    for counts in ([1, 0], [0, 1], [0, 2]):

        def after_put(self, i, counts=counts):
            assert self.counts != counts

        drive_shelf({"after_put": after_put}, saved=tmp_path)
    assert [entry["steps"] for entry in read(tmp_path)] == [["Put(1)"] * 2, ["Put(1)"]]


def test_a_time_limit_skips_no_saved_failure(drive, tmp_path):
    file = drive(3).saved_in
    file.write_text(json.dumps([{**read(tmp_path)[0], "steps": ["Put(0)"]}, *read(tmp_path)]))
    assert drive(3, time_limit=1e-9).found_by == "saved"


def test_an_interruption_while_shrinking(drive, tmp_path):
    failures = []

    def interrupt():
        failures.append(read(tmp_path))
        if len(failures) == 2:
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        drive(5, interrupt, shrink=True)
    assert failures[0] == [] and failures[1] == read(tmp_path)  # so a kill would leave it, too
    assert drive(5).found_by == "saved"


def test_a_full_disk(drive, tmp_path, monkeypatch):
    def refuse(descriptor):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    drive(3)
    before = read(tmp_path)
    monkeypatch.setattr(files, "flush", refuse)
    result = drive(1)
    assert (result.verdict, result.saved_in) == ("reject", None)
    assert "No space left" in result.warnings[0]
    assert read(tmp_path) == before and len(list(tmp_path.iterdir())) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "text"),
    [
        (b'[{"version": 2, "steps": {"new": 1}}, {"steps": ["Put(0)"]}]', "version is 2"),
        (b'{"version": 7, "failures": []}', "version is 7"),
        (b'[{"steps": ["Put', "truncated"),
        (b"", "truncated"),
        (b"\xff\x00", "utf-8"),
        (b'[{"steps": 3}]', "Expected `array`"),
    ],
)
def test_a_file_that_is_not_understood_is_left_alone(drive, content, text):
    file = drive(3).saved_in
    file.write_bytes(content)
    result = drive(2)
    assert text in result.warnings[0] and str(file) in result.warnings[0]
    assert file.read_bytes() == content and result.saved_in != file
    assert drive(2).found_by == "saved" and drive(None).warnings == result.warnings
    file.unlink()
    assert drive(2).found_by == "saved"


def test_the_command_reports_an_interruption(drive):
    def interrupt():
        raise KeyboardInterrupt

    context = copy_context()
    context.run(REPORTS_INTERRUPT.set, True)
    result = context.run(drive, 3, interrupt)
    assert (result.verdict, result.exit) == ("inconclusive", 130)
    assert "stopped by Ctrl-C" in str(result)
