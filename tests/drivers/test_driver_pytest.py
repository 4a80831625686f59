"""Drivers under pytest, in a project without configuration; `new --driver`; the guide."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

import spectrace
from spectrace.drivers.methods import DriverMethods
from spectrace.drivers.models.spec import DrivenSpec

GUIDE = Path(__file__).parents[2] / "docs" / "how-to" / "drive.md"

MORE_TESTS = """
import pytest

class WithFixture(Lock):
    def setup(self, tmp_path):
        assert tmp_path.is_dir()
        super().setup()


def test_fixture(spectrace):
    assert spectrace.drive(WithFixture, steps=50).verdict == "accept"


def test_blind(spectrace):
    class Blind(Driver, spec="lock.spec"):
        def perform(self, step):
            assert step.label

    spectrace.drive(Blind, steps=50)


def test_replay(spectrace):
    steps = ["Client1: Request", "Server receives Ask from Client1"]

    class Deaf(Lock):
        def deliver(self, to, message):
            pass

    assert not spectrace.replay(Deaf, steps).reproduced
    with pytest.raises(pytest.fail.Exception):
        spectrace.replay(Lock, steps)


def test_mistake(spectrace):
    class Misspelt(Lock):
        def observe(self):
            return {"ownr": None}

    spectrace.drive(Misspelt)
"""


def run_pytest(folder, *flags):
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", *flags]
    return subprocess.run(command, cwd=folder, capture_output=True, text=True).stdout


@pytest.mark.slow(drafts=True)
def test_the_guide(tmp_path, monkeypatch):
    text = GUIDE.read_text(encoding="utf-8")
    code, test = re.findall(r"```python\n(.*?)```", text, re.S)[:2]
    shown = "".join(re.findall(r"```text\n(.*?)```", text, re.S))
    (settings,) = re.findall(r"```toml\n(.*?)```", text, re.S)
    monkeypatch.chdir(tmp_path)
    spectrace.new("lock", write=True)
    Path("lock.run.toml").write_text(settings)
    Path("lock.py").write_text(code)
    Path("test_lock.py").write_text(test)
    output = run_pytest(tmp_path)
    for line in shown.splitlines():
        assert line == "..." or line in output
    assert list((tmp_path / ".spectrace").glob("Lock-*.json"))

    fixed = code.replace("# Forgotten: ", "")
    assert fixed != code
    Path("lock.py").write_text(fixed)
    Path("test_lock.py").write_text(test + MORE_TESTS)
    output = run_pytest(tmp_path)
    assert "Blind: nothing is compared" in output
    assert "1 failed, 5 passed" in output and "did you mean `owner`" in output
    assert "player.py" not in output


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", ["two_phase_commit", "raft", "peterson", "ring_election"])
def test_the_outline_fits_its_spec_and_fails_until_it_is_filled_in(name):
    names = {"__name__": "outline"}
    exec(spectrace.new(driver=name).text, names)
    (driver,) = (x for n, x in names.items() if n.endswith("Driver") and n != "Driver")
    DriverMethods(driver, DrivenSpec(spectrace.bind(name)))
    result = spectrace.drive(driver, saved=False)
    assert "NotImplementedError" in result.failure.text
    assert result.lines()[1].endswith("runs code that is not implemented yet")


def test_the_outline_overwrites_nothing(tmp_path):
    file = spectrace.new(driver="two_phase_commit", output=tmp_path / "test_commit.py").file
    file.write_text(file.read_text().replace("raise NotImplementedError", "pass"))
    with pytest.raises(spectrace.UsageError, match="no unedited draft"):
        spectrace.new(driver="two_phase_commit", output=file)


PARALLEL = """
import os, signal
import pytest
from spectrace.testing import Driver, action

class Fragile(Driver, spec="tally.spec"):
    failures = []
    def setup(self, top):
        self.total, self.top = 0, top
    @action
    def Add(self):
        self.total += 1
        if self.total == self.top:
            self.failures.append(self.top)
            if self.failures.count(3) == 2:
                os.kill(os.getpid(), signal.SIGKILL)  # while it is shrunk
            raise OverflowError

@pytest.mark.parametrize("top", range(1, 25))
def test_fragile(spectrace, top):
    spectrace.drive(Fragile, fixtures={"top": top}, shrink=top == 3)
"""


@pytest.mark.slow(drafts=True)
def test_parallel_workers_save_every_failure_even_if_one_is_killed(tmp_path):
    spec = "protocol tally\nvar n: 0..30 = 0\naction Add\n    require n < 30\n    n += 1\n"
    (tmp_path / "tally.spec").write_text(spec)
    (tmp_path / "test_tally.py").write_text(PARALLEL)
    assert "24 failed" in run_pytest(tmp_path, "-n", "2")
    (file,) = (tmp_path / ".spectrace").glob("*.json")
    assert sorted(len(entry["steps"]) for entry in json.loads(file.read_text())) == [*range(1, 25)]
