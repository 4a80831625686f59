"""Tests assert what a user gets.

A result also has a verdict and an exit code from before its gaps are counted. A test of those would
call an input accepted that gets exit code 20. support/judgements.py has what to use instead.
"""

import re
from pathlib import Path

TESTS = Path(__file__).parent
INTERNAL = re.compile(r"\b(provisional|verdict_exit)\b")
# The number of uses in files that give such a verdict to the product, or test how it combines two.
STUBS = {
    "histories/test_lists_by_verdict.py": 1,
    "histories/test_two_readings.py": 3,
    "impl/test_declared_hangs.py": 1,
    "logs/test_follow.py": 1,
}


def test_no_test_reads_a_verdict_that_users_do_not_see():
    uses = {
        path.relative_to(TESTS).as_posix(): count
        for path in TESTS.rglob("*.py")
        if path != Path(__file__) and (count := len(INTERNAL.findall(path.read_text("utf-8"))))
    }
    assert uses == STUBS
