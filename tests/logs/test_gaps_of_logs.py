"""Which entries of `validate` withhold an ACCEPT, and which are only remarks."""

import json
from pathlib import Path

import pytest

import spectrace
from spectrace.logs.api import validate as api
from spectrace.logs.validation.sizes import describe_shrunk

pytestmark = pytest.mark.verdict
SPEC = """protocol meter
var n: 0..9 = 0
var lit: bool = false
action Up
    n += 1
action Flip
    lit := not lit
"""
UP = "[[event]]\nwhen = \"ev == 'up'\"\ndo = 'Up'\n"
FLIP = "[[event]]\nwhen = \"ev == 'flip'\"\ndo = 'Flip'\n"
COMPARED = "after.n = 'n'\n"


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def validate(spec, binding, lines, **options):
    Path("s.spec").write_text(spec)
    Path("b.toml").write_text(binding)
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate("s.spec", "log", "b.toml", **options)


COMPARISONS = {
    "a step may change it": (COMPARED + UP + FLIP, [{"ev": "up"}], "gap"),
    "no step of the log does": (COMPARED + UP + FLIP, [{"ev": "flip"}], "remark"),
    "its own rule asks for it": (UP + FLIP + COMPARED, [{"ev": "flip"}], "gap"),
    "only another rule has it": (
        UP + COMPARED + FLIP + COMPARED,
        [{"ev": "up", "n": 1}, {"ev": "flip"}],
        "gap",
    ),
    "a line that need not have it": (
        COMPARED + UP + FLIP,
        [{"ev": "up", "n": 1}, {"ev": "flip"}],
        "note",
    ),
    "a line that could have it": (
        COMPARED + UP + FLIP,
        [{"ev": "up"}, {"ev": "flip", "n": 1}],
        "remark",
    ),
}


@pytest.mark.parametrize("case", COMPARISONS)
def test_a_comparison_that_was_not_made(case):
    binding, lines, weight = COMPARISONS[case]
    result = validate(SPEC, binding, lines)
    (entry,) = (x for x in result.not_checked if x.kind == "comparison")
    assert entry.weight == weight
    expected = ("inconclusive", 20) if weight == "gap" else ("accept", 0)
    assert (result.verdict, result.exit) == expected
    assert ("explained" in result.report().headline.plain) == (weight != "gap")


def test_a_log_without_an_event_is_not_accepted():
    result = validate(SPEC, f"ignore = [\"ev == 'idle'\"]\n{UP}", [{"ev": "idle"}])
    assert (result.verdict, result.exit) == ("inconclusive", 20)


@pytest.mark.parametrize(
    ("found", "is_number", "is_gap"), [(2, False, True), (3, False, False), (4, True, True)]
)
def test_a_size_from_the_log_is_a_gap_unless_it_has_as_many_names(found, is_number, is_gap):
    assert describe_shrunk("Node", found, 3, "three", "Vote", is_number).is_gap == is_gap


COUNTERS = """protocol counters
sort Key
var n: map Key -> 0..9 = {k: 0 for k in Key}
action Add(k: Key)
    for x in [1, 2, 3]
        if n[k] >= 3
            break
        n[k] += x
"""
PER_KEY = (
    "sizes.Key.from = 'key'\nnames.k = 'Key = key'\nafter.'n[k]' = 'n'\n[[event]]\ndo = 'Add'\n"
)


@pytest.mark.parametrize(("n", "verdict"), [(3, "accept"), (6, "reject")])
def test_a_loop_with_a_break_links_no_keys(n, verdict):
    lines = [{"key": "a", "n": 3}, {"key": "b", "n": n}]
    assert validate(COUNTERS, PER_KEY, lines, per="Key").verdict == verdict


@pytest.mark.parametrize("is_decided", [True, False])
def test_keys_are_explained_only_if_the_whole_log_has_their_verdict(is_decided, monkeypatch):
    validate_whole = api._validate_whole

    def reach_a_limit(*arguments):
        report = validate_whole(*arguments)
        report.result.verdict = "accept" if is_decided else "inconclusive"
        return report

    monkeypatch.setattr(api, "_validate_whole", reach_a_limit)
    result = validate(COUNTERS, PER_KEY, [{"key": "a", "n": 3}], per="Key", explain=True)
    assert (result.verdict, result.explanation is not None) == ("accept", is_decided)
    assert ("no explanation" in str(result)) != is_decided


def test_a_property_that_the_instance_cannot_evaluate_is_a_gap():
    spec = SPEC + "ghost g: bool = false\ninvariant Seen: not g\nliveness Lit: eventually lit\n"
    result = validate(spec + "instance one: hide g\n", f"instance = 'one'\n{UP}", [{"ev": "up"}])
    assert [x.subject for x in result.gaps] == ["Seen"]
    assert (result.verdict, result.exit) == ("inconclusive", 20)
