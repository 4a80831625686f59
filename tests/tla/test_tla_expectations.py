"""What the comments of a configuration tell `spectrace test` to expect."""

import pytest

import spectrace

SEATS = r"""---- MODULE Seats ----
EXTENDS TLC
CONSTANT Guest
VARIABLE seated
Init == seated = {}
Next == \E g \in Guest : seated' = seated \cup {g}
Alike == Permutations(Guest)
====
"""


@pytest.mark.parametrize(
    ("comment", "problem"),
    [
        ("expect holds\r\n\\* expect states 4\r", ""),
        ("expect states 3\nSYMMETRY Alike", ""),
        ("expect this to take no time", ""),
        ("expect states 1,004", "expected distinct states 1,004, got 4"),
        ("expect holds\n\\* states 5", "got 4"),
        ("expect holds\r\\* expect states 5", "got 4"),
        ("expect a slow start with the default heap", ""),
        ("expect states many", "Seats.cfg:2: malformed"),
        ("expect no errors", ""),
        ("expect: holds", ""),
        ("expect: states 5", "got 4"),
        ("expect no deadlock with three values", ""),
        ("expect holds for two guests", ""),
        ("expect about a million states with nine guests", ""),
        ("expect exactly 4 distinct states", "malformed"),
        ('states 4 by "TLC"', "malformed"),
        ("expect holds with 5 states", "malformed"),
        ("expect 4 states", "malformed"),
        ("expect violates", "malformed"),
        ("expect violation of the invariant", "malformed"),
        ("expect holds\n\\* expect deadlock", "Seats.cfg:3: this expectation contradicts"),
        ("expect deadlock\n\\* expect states 4", "needs `holds`"),
    ],
)
def test_an_expectation_is_compared_or_refused(tmp_path, comment, problem):
    (tmp_path / "Seats.tla").write_text(SEATS)
    config = f"INIT Init NEXT Next CONSTANT Guest = {{a, b}}\n\\* {comment}\n"
    (tmp_path / "Seats.cfg").write_text(config)
    result = spectrace.test([tmp_path / "Seats.tla"])
    assert bool(result.exit) == bool(problem)
    assert problem in str(result)
