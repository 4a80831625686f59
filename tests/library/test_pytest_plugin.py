"""The plugin for pytest, in projects that switch it on and in others."""

from __future__ import annotations

import os
import shutil
from pathlib import Path
from unittest.mock import Mock

import pytest

import spectrace
from spectrace.core.base import spec_files
from spectrace.core.engines.results import Verdict
from spectrace.pytest_fixture import Checker

pytest_plugins = ["pytester"]

LOCK = """protocol lock
sort Client
param careful: bool = true
var owner: set[Client] = {}

action Take(c: Client)
    require owner == {} or not careful
    owner += {c}

terminal: true
invariant Exclusive: len(owner) <= 1
reachable Held: len(owner) == 1

instance careful: Client = 2
instance careless: Client = 2, careful = false
    expect violates Exclusive
instance wrong: Client = 2, careful = false
instance large: Client = 3, slow
"""
CACHE = os.environ.get("XDG_CACHE_HOME") or str(Path.home() / ".cache")
ON = "[pytest]\naddopts = -p spectrace.pytest_plugin --strict-markers\n"


@pytest.fixture(scope="module", autouse=True)
def imported() -> None:
    """Imports NumPy up front: pytester unloads the modules that a run imports, and NumPy cannot be
    imported twice.
    """
    spectrace.check("coffee_can", max_states=1)


@pytest.fixture
def project(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> pytest.Pytester:
    # pytester has a home of its own, without compiled code
    monkeypatch.setenv("XDG_CACHE_HOME", CACHE)
    pytester.makeini(ON)
    (pytester.path / "specs").mkdir()
    (pytester.path / "specs" / "lock.spec").write_text(LOCK)
    (pytester.path / "specs" / "app.spec").write_text("a = Analysis(['app.py'])")
    return pytester


@pytest.mark.slow
def test_each_instance_is_a_test(project: pytest.Pytester) -> None:
    (project.path / "broken.spectrace").write_text("protocol broken\nvar x: 0..1 = y\n")
    outcome = project.runpytest("-p", "no:cacheprovider", "-rs", "--tb=short")
    outcome.assert_outcomes(passed=2, failed=2, skipped=1)
    outcome.stdout.fnmatch_lines(["*broken.spectrace:2: unknown name `y`"])
    outcome.stdout.fnmatch_lines(["*lock.spec:11: expected `holds`, got `violates Exclusive`"])
    outcome.stdout.fnmatch_lines(["1  Take(Client1)", "*len(owner) <= 1 is false, as *"])
    outcome.stdout.fnmatch_lines(["SKIPPED*specs/lock.spec: slow: --spectrace-slow runs it"])
    assert "Traceback" not in outcome.stdout.str()


@pytest.mark.slow
def test_options(project: pytest.Pytester) -> None:
    chosen = ("-k", "large or nothing", "-m", "spectrace", "--spectrace-slow")
    outcome = project.runpytest(*chosen, "--rootdir=specs", "specs/lock.spec")
    outcome.assert_outcomes(passed=1, deselected=3)
    outcome = project.runpytest("specs/lock.spec::careful", "--spectrace-time-limit", "soon")
    assert outcome.ret == pytest.ExitCode.USAGE_ERROR
    outcome.stderr.fnmatch_lines(["*`soon` is not a time*"])


@pytest.mark.slow
def test_last_failed_and_other_processes(project: pytest.Pytester) -> None:
    project.runpytest("-n1").assert_outcomes(passed=2, failed=1, skipped=1)
    project.runpytest("--lf").assert_outcomes(failed=1)


@pytest.mark.slow
def test_the_fixture(project: pytest.Pytester) -> None:
    log = Path(__file__).parents[2] / "traces" / "two_phase_commit"
    (project.path / "tests").mkdir()
    (project.path / "tests" / "binding.toml").write_text((log / "binding.toml").read_text())
    (project.path / "tests" / "lock.spec").write_text(LOCK)
    (project.path / "tests" / "test_it.py").write_text(f"""
from pathlib import Path

def test_good(spectrace, tmp_path):
    assert spectrace.check("lock.spec").exhaustive
    assert spectrace.check("lock.spec", "careless").verdict == "violated"
    (tmp_path / "log.ndjson").write_text(Path({str(log)!r}, "accepted", "commit.ndjson").read_text())
    assert spectrace.validate("two_phase_commit", tmp_path / "log.ndjson", "binding.toml").verdict == "accept"

def test_other_sizes(spectrace):
    spectrace.check("lock.spec", "careless", {{"Client": 3}})

def test_rejected(spectrace, tmp_path):
    (tmp_path / "log.ndjson").write_text(Path({str(log)!r}, "rejected", "hasty.ndjson").read_text())
    spectrace.validate("two_phase_commit", tmp_path / "log.ndjson", "binding.toml")
""")
    outcome = project.runpytest("-p", "no:cacheprovider", "tests/test_it.py")
    outcome.assert_outcomes(passed=1, failed=2)
    outcome.stdout.fnmatch_lines([">*Client*3*", "E*violates Exclusive*", "E*1  Take(Client1)"])
    outcome.stdout.fnmatch_lines([">*spectrace.validate*", "E*REJECT*"])
    assert "__tracebackhide__" not in outcome.stdout.str()


@pytest.mark.parametrize("instance", ["careless", "careful"])
def test_walks_that_are_faster_with_another_failure_fail_only_an_expected_pass(
    instance, tmp_path, monkeypatch
):
    check = spectrace.check

    def find_a_hang(*arguments, swarm=True):
        result = check(*arguments, engine="python")
        hang = {"verdict": Verdict.VIOLATED, "property": "Ends", "swarm": Mock()}
        return result.with_(**hang, reporter=None) if swarm else result

    monkeypatch.setattr(spectrace, "check", find_a_hang)
    (tmp_path / "lock.spec").write_text(LOCK)
    if instance == "careless":
        assert Checker(tmp_path).check("lock.spec", instance).property == "Exclusive"
    else:
        with pytest.raises(pytest.fail.Exception, match="Ends"):
            Checker(tmp_path).check("lock.spec", instance)


def test_projects_that_do_not_enable_it(project: pytest.Pytester) -> None:
    project.makeini("[pytest]\n")
    assert project.runpytest("specs").ret == pytest.ExitCode.NO_TESTS_COLLECTED


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize(
    "flags", [[], ["-p", "spectrace.pytest_fixture"]], ids=["unnamed", "named"]
)
def test_the_fixture_needs_no_setting_and_costs_little(project: pytest.Pytester, flags) -> None:
    project.makeini("[pytest]\n")
    project.makepyfile("""
import sys

def test_little_is_imported():
    assert len([name for name in sys.modules if name.startswith("spectrace")]) <= 6
    assert not {"z3", "llvmlite", "lark"} & set(sys.modules)

def test_modules_are_not_compiled_anew(spectrace):
    from spectrace.core.base import errors
    assert type(errors.__loader__).__name__ == "SourceFileLoader"
""")
    project.runpytest_subprocess(*flags).assert_outcomes(passed=2, warnings=0)


@pytest.mark.slow
def test_each_configuration_of_a_tla_module_is_a_test(project: pytest.Pytester) -> None:
    models = project.path / "models"
    shutil.copytree(Path(__file__).parents[1] / "cli" / "tla", models)
    careless = (models / "LockCareless.cfg").read_text()
    (models / "LockWrong.cfg").write_text(careless.partition("\n")[2])
    (models / "LockLarge.cfg").write_text("\\* slow\n")
    (models / "test_fixture.py").write_text(
        "def test_lock(spectrace):\n"
        "    spectrace.check('Lock.tla', sizes={'MaxTurns': 3})\n"
        "    spectrace.check('Lock.tla', config='LockCareless.cfg')\n"
    )
    outcome = project.runpytest("models")
    outcome.assert_outcomes(passed=3, failed=1, skipped=1)
    outcome.stdout.fnmatch_lines(["*Lock.tla:24: expected `holds`, got `violates Exclusive`"])


@pytest.mark.slow
def test_the_algorithm_of_a_stale_translation_is_tested(project: pytest.Pytester) -> None:
    module = project.path / "Flip.tla"
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next INVARIANT Off")
    module.write_text(
        "---- MODULE Flip ----\n(* --algorithm Flip { variable on = FALSE; { on := TRUE } } *)\n"
        "\\* BEGIN TRANSLATION\nVARIABLE on\nInit == on = FALSE\nNext == UNCHANGED on\n"
        "\\* END TRANSLATION\nOff == ~on\n====\n"
    )
    project.makepyfile("def test_flip(spectrace): spectrace.check('Flip.tla')")
    project.runpytest("-k", "flip").assert_outcomes(failed=2)
    project.runpytest("Flip.tla", "--spectrace-pluscal=translation").assert_outcomes(passed=1)


def test_a_configuration_of_no_module_fails(project: pytest.Pytester) -> None:
    config = project.path / "Large.cfg"
    config.write_text("SPECIFICATION Spec")
    outcome = project.runpytest(config.name)
    outcome.assert_outcomes(failed=1)
    assert "put it beside its module" in outcome.stdout.str()
    config.write_text("SPECIFICATION Spec\n\\* not_checked: configuration")
    project.runpytest(config.name).assert_outcomes(skipped=1)


GAPS = """
import spectrace as module
from spectrace.testing import Driver, action

class Partial(Driver, spec="specs/gaps.spec"):
    step = 1

    def setup(self):
        self.x = 0

    @action
    def Flip(self):
        self.x ^= self.step

    def observe(self):
        return {"x": self.x}

class Declared(Partial):
    not_checked = ["y"]

class Wrong(Partial):
    step = 0

OPTIONS = {"steps": 10, "saved": False}

def test_fixture(spectrace):
    spectrace.drive(Partial, **OPTIONS)

def test_module():
    assert module.drive(Partial, **OPTIONS).verdict == "accept"

def test_lenient(spectrace):
    spectrace.drive(Partial, strict=False, **OPTIONS)

def test_strict(spectrace):
    spectrace.drive(Partial, strict=True, **OPTIONS)

def test_declared(spectrace):
    spectrace.drive(Declared, strict=True, **OPTIONS)

def test_read():
    result = module.drive(Wrong, **OPTIONS)
    assert result.verdict == "reject" and type(result).__module__.startswith("spectrace.drivers")

def test_unread():
    result = module.drive(Wrong, **OPTIONS)
"""


@pytest.fixture
def gaps(project: pytest.Pytester) -> pytest.Pytester:
    spec = "protocol gaps\nvar x: 0..1 = 0\nvar y: 0..1 = 0\naction Flip\n    x := 1 - x\n"
    (project.path / "specs" / "gaps.spec").write_text(spec)
    project.makepyfile(test_gaps=GAPS)
    return project


@pytest.mark.parametrize(
    "flags", [[], pytest.param(["-n1"], marks=pytest.mark.slow)], ids=["alone", "xdist"]
)
def test_the_summary_lists_what_was_not_checked(gaps: pytest.Pytester, flags: list[str]) -> None:
    outcome = gaps.runpytest("test_gaps.py", *flags)
    outcome.assert_outcomes(passed=5, failed=2)
    outcome.stdout.fnmatch_lines(["*_ test_unread _*", "*the test has not read it*"])
    summary = [
        "*= what spectrace has not checked =*",
        "not checked: variable y: never compared; *",
        "    in test_gaps.py::test_fixture, *::test_lenient, *::test_module and 1 more",
        "not checked (intended): variable y: never compared",
        "    in test_gaps.py::test_declared",
    ]
    outcome.stdout.fnmatch_lines(summary, consecutive=True)
    assert "has not checked" not in gaps.runpytest("test_gaps.py::test_read").stdout.str()


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("flags", [["--spectrace-strict"], ["-o", "spectrace_strict=true"]])
def test_a_strict_session_fails_what_is_not_intended(gaps: pytest.Pytester, flags) -> None:
    passed, _, failed = gaps.inline_run("test_gaps.py", *flags).listoutcomes()
    assert {report.head_line for report in passed} == {"test_lenient", "test_declared", "test_read"}
    assert len(failed) == 4


LONG_RACE = """
from spectrace.races.memory import tracer

def test_race(spectrace, monkeypatch):
    monkeypatch.setattr(tracer, "RECORDED_ACCESSES", 0)
    spectrace.race(lambda: {"a": 1}, lambda x: x.get("a"), dict.clear, saved=False)
"""


@pytest.mark.slow
def test_a_strict_session_lets_a_race_record_all_that_it_needs(project: pytest.Pytester) -> None:
    project.makepyfile(test_race=LONG_RACE)
    project.runpytest_subprocess("test_race.py", "--spectrace-strict").assert_outcomes(passed=1)


REMARKS = r"""
import pytest
import spectrace as module

DRAW = "Draw.tla"
LAMP = "var lit: bool = false\naction Flip\n    lit := not lit\naction Never\n    require lit and not lit\n"
OPTIONS = {"engine": "python"}

def test_pass(spectrace):
    spectrace.check("specs/lock.spec", "careful", strict=False, **OPTIONS)

def test_remark(spectrace):
    spectrace.check(LAMP, strict=True, **OPTIONS)

def test_unasked_remark():
    assert module.check(LAMP, **OPTIONS).verdict == "holds"

def test_seen_gap():
    assert module.check(DRAW, **OPTIONS).verdict == "unknown"

def test_nothing_left_out():
    assert module.check("specs/lock.spec", "careful", **OPTIONS).exit == 0
"""


@pytest.mark.verdict
def test_a_gap_fails_a_spec_and_a_remark_fails_a_strict_test(project: pytest.Pytester) -> None:
    body = "EXTENDS TLC\nVARIABLE x\nInit == x = 0\nNext == x' = RandomElement({0, 1})"
    (project.path / "Draw.tla").write_text(f"---- MODULE Draw ----\n{body}\n====")
    (project.path / "Draw.cfg").write_text("INIT Init NEXT Next")
    project.makepyfile(test_remarks=REMARKS)
    names = "test_remarks.py", "Draw.tla", "specs/lock.spec::wrong"
    assert not spec_files.is_unmatched(project.path / "Draw.cfg")
    _, _, failed = project.inline_run(*names, "--spectrace-strict").listoutcomes()
    texts = {report.nodeid.rpartition("::")[2]: str(report.longrepr) for report in failed}
    assert texts.keys() == {"test_remark", "test_unasked_remark", "Draw.cfg", "wrong"}
    assert "RandomElement" in texts["Draw.cfg"].partition("leaves out")[2]


@pytest.mark.verdict
def test_a_spec_with_an_error_is_one_failing_test(project: pytest.Pytester) -> None:
    (project.path / "torn.spec").write_text("protocol torn\nvar x: bool = y\n")
    _, _, failed = project.inline_run("torn.spec").listoutcomes()
    assert [report.nodeid for report in failed] == ["torn.spec::(the spec)"]


@pytest.mark.verdict
def test_a_spec_whose_instances_are_all_slow_fails(project: pytest.Pytester) -> None:
    (project.path / "idle.spec").write_text(
        "protocol idle\nvar x: bool = true\ninstance long: slow\n"
    )
    _, skipped, failed = project.inline_run("idle.spec").listoutcomes()
    assert [report.nodeid for report in (*skipped, *failed)] == [
        "idle.spec::long",
        "idle.spec::(untested)",
    ]
