"""CI cannot pass by skipping."""

import os
import subprocess
import sys
from pathlib import Path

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


def test_only_listed_skips_pass(tmp_path, pytestconfig):
    assert pytestconfig.pluginmanager.is_registered(skips)
    (tmp_path / "test_some.py").write_text(TESTS)
    (tmp_path / "test_all.py").write_text("import pytest\npytest.importorskip('not_installed')")
    environment = {
        **os.environ,
        "PYTEST_ADDOPTS": "-p skips --continue-on-collection-errors",
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTHONPATH": str(Path(skips.__file__).parent),
        "SPECTRACE_STRICT_SKIPS": "1",
    }
    command = [sys.executable, "-m", "pytest"]
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert done.returncode == 1
    assert "3 failed, 1 skipped, 1 xfailed, 2 errors" in done.stdout
