"""CI cannot pass by skipping."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
import skips

TESTS = """
import pytest
from skips import expect_failure

@expect_failure("it divides", ZeroDivisionError)
@pytest.mark.parametrize("divisor", [0, 1])
def test_weak(divisor):
    1 / divisor

def test_listed():
    pytest.skip("this processor has no BMI2")

def test_unlisted():
    pytest.skip("TLC needs Java")

@pytest.mark.skipif(True, reason="there is no Chromium")
def test_marked():
    pass

@pytest.mark.xfail
def test_expected_to_fail():
    assert False
"""


SLOW_TESTS = """
import pytest
pytestmark = pytest.mark.slow

def test_other():
    pass

@pytest.mark.verdict
def test_essential():
    pass
"""


def run_pytest(folder, **variables):
    environment = {
        **os.environ,
        "PYTEST_ADDOPTS": "-p skips --continue-on-collection-errors",
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTHONPATH": str(Path(skips.__file__).parent),
        "SPECTRACE_STRICT_SKIPS": "1",
        **variables,
    }
    command = [sys.executable, "-m", "pytest"]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True)


def test_only_listed_skips_pass(tmp_path, pytestconfig):
    assert pytestconfig.pluginmanager.is_registered(skips)
    (tmp_path / "test_some.py").write_text(TESTS)
    (tmp_path / "test_all.py").write_text("import pytest\npytest.importorskip('not_installed')")
    done = run_pytest(tmp_path)
    assert done.returncode == 1
    assert "3 failed, 1 skipped, 1 xfailed, 2 errors" in done.stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("deadline", "counts"), [("0", "1 passed, 1 skipped"), ("1e12", "2 passed")]
)
def test_a_deadline_skips_no_test_against_a_wrong_verdict(tmp_path, deadline, counts):
    (tmp_path / "test_some.py").write_text(SLOW_TESTS)
    done = run_pytest(tmp_path, SPECTRACE_DEADLINE=deadline)
    assert done.returncode == 0 and counts in done.stdout
