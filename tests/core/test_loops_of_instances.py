"""An instance keeps the order of a loop, in quantifiers, in `enabled`, and beyond its bound."""

import pytest
from written import write

import spectrace
from spectrace.core.interface.spec import bind

pytestmark = pytest.mark.verdict


def check(folder, text):
    return spectrace.check(write(folder, f"{text}\nterminal: true\n"), engine="python", audit=False)


@pytest.mark.parametrize(
    ("claim", "verdict"),
    [
        ("not all(6 // (n - i) > 3 for i in range(3))", "holds"),
        ("not (forall i in 0..2. 6 // (n - i) > 3)", "spec_fault"),
    ],
    ids=["all", "forall"],
)
def test_only_all_stops_before_a_later_error(tmp_path, claim, verdict):
    text = f"var n: 0..2 = 2\naction Stay\n    n := 2\ninvariant Stops: {claim}"
    assert check(tmp_path, text).verdict == verdict


ENABLED = """var n: 0..3 = 0
var total: 0..9 = 0
action Count
    require n < 3
    n += 1
action Add
    total := 0
    for i in 0..2
        {}
    require n == 1
invariant Can: (enabled Add) == (n == 1)"""


@pytest.mark.parametrize("body", ["require i != n + 5", "if i == n\n            return"])
def test_enabled_is_refused_if_a_loop_decides_it(tmp_path, body):
    with pytest.raises(spectrace.BindError, match="a `for` in it decides that"):
        check(tmp_path, ENABLED.format(body))


def test_enabled_ignores_a_loop_that_only_breaks(tmp_path):
    body = "if i == n\n            break\n        total := i"
    assert check(tmp_path, ENABLED.format(body)).verdict == "holds"


GROWS = """var items: seq[0..2, 2] = []
action Fill
    for i in 0..2
        items := items + [i]
    items := items + [0]
instance one: bound len(items) <= {}"""
COUNTS = """var n: 0..1 = 0
var last: 0..5 = 0
action Add
    n += 2
    for i in 0..2
        last := n + i
instance one: bound last <= {}"""


# The record cannot hold the overflow, so it is unknown, but only after it has been read.
READS_FIRST = """record Box(v: 0..1)
var n: 0..1 = 0
var boxes: map 0..0 -> Box = {{k: Box(0) for k in 0..0}}
var last: map 0..0 -> 0..5 = {{k: 0 for k in 0..0}}
action Add
    n += 2
    for i in DOMAIN
        last[KEY] := boxes[KEY].v + 4
        boxes[KEY] := Box(n)
instance one: bound last[0] <= {}"""


@pytest.mark.parametrize(
    ("text", "limit", "verdict"),
    [
        (GROWS, 3, "holds"),
        (GROWS, 4, "spec_fault"),
        (COUNTS, 3, "holds"),
        (COUNTS, 4, "spec_fault"),
        (READS_FIRST.replace("DOMAIN", "0..0").replace("KEY", "0"), 3, "holds"),
        (READS_FIRST.replace("DOMAIN", "{{0}}").replace("KEY", "i"), 3, "spec_fault"),
    ],
    ids=[
        "appended beyond",
        "appended within",
        "last round beyond",
        "last round within",
        "known in order",
        "unknown in a set",
    ],
)
def test_an_overflow_is_an_error_unless_the_whole_loop_leaves_the_bound(
    tmp_path, text, limit, verdict
):
    assert check(tmp_path, text.format(limit)).verdict == verdict


@pytest.mark.parametrize(
    ("value", "shown"), [("two words", '"two words"'), ("word", "word"), (True, "true")]
)
def test_a_size_of_another_type_is_shown_as_it_can_be_given(tmp_path, value, shown):
    spec = write(tmp_path, "param n: int = 1\nvar x: 0..n = 0\naction Stay\n    x := 0\n")
    with pytest.raises(spectrace.BindError, match=f"n is of type int, and {shown} is not"):
        bind(spectrace.load(spec), None, {"n": value})
