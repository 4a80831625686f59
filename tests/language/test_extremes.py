"""`min(a, b)` and `max(a, b)` take whatever `<` compares."""

import pytest

import spectrace

SPEC = """protocol extremes
enum Level = low, high
record Stamp(round: 0..1, level: Level)
type T = {}
var a: T in T
var b: T in T
action Raise(x: T)
    a := max(a, min(x, {}))
invariant Greater: max(a, b) >= a and max(a, b) >= b and (max(a, b) == a or max(a, b) == b)
invariant Lesser: min(a, b) <= a and min(a, b) <= b and (min(a, b) == a or min(a, b) == b)
step Grows: a' >= a
"""


@pytest.mark.parametrize("engine", ["python", pytest.param("native", marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    ("written", "value"),
    [("Stamp?", "Stamp(1, low)"), ("(Level, 0..2)", "(high, 0)"), ("Level", "b")],
)
def test_the_result_is_the_greater_or_lesser_argument(tmp_path, engine, written, value):
    (tmp_path / "extremes.spec").write_text(SPEC.format(written, value))
    assert spectrace.check(tmp_path / "extremes.spec", engine=engine).verdict == "holds"
