"""Files are one log if their times say so, under each usual pattern of names."""

import json
import random
from itertools import pairwise
from pathlib import Path

import pytest

import spectrace

pytestmark = pytest.mark.verdict
RULES = """line = '^(?P<time>\\S+) (?P<n>\\d+)$'
[[event]]
learn.seen = { key = "'last'", value = "int(n)" }
give = { n = "int(n)", before = "seen['last'] if has(seen['last']) else -1" }
"""
# The names of four files from the oldest on, and whether the lack of the second can be seen.
NAMES = [
    (["app.log.3", "app.log.2", "app.log.1", "app.log"], True),
    (["app.3.log", "app.2.log", "app.1.log", "app.log"], True),
    (["app-7.log", "app-8.log", "app-9.log", "app.log"], True),
    (["app.log.1", "app.log.2", "app.log.3", "app.log.4"], True),
    (["app.6.log", "app.5.log", "app.4.log", "app.3.log"], True),
    (["app-2026-07-01.0.log", "app-2026-07-01.1.log", "app-2026-07-01.2.log", "app.log"], True),
    (["app-2026-07-01-1.log", "app-2026-07-01-2.log", "app-2026-07-01-3.log", "app.log"], True),
    ([f"app.log.2026-07-0{n}" for n in range(1, 5)], False),
    ([f"messages-2026070{n}" for n in range(1, 5)], False),
    ([f"app.2026-07-01_1{n}.log" for n in range(1, 5)], False),
]


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("rules.toml").write_text(RULES)


def extract(rng, files):
    for name, numbers in files.items():
        Path(name).write_text("".join(f"2026-07-01T10:00:{n:02}Z {n}\n" for n in numbers))
    found = spectrace.extract("rules.toml", rng.sample(list(files), len(files)))
    return [(x["before"], x["n"]) for x in found.events], [x.subject for x in found.not_checked]


@pytest.mark.parametrize(("names", "shows_gaps"), NAMES)
def test_a_log_is_the_same_wherever_it_is_rotated(names, shows_gaps):
    rng = random.Random(names[0])
    for _ in range(3):
        cuts = [0, *sorted(rng.sample(range(1, 20), 3)), 20]
        files = {name: range(cuts[i], cuts[i + 1]) for i, name in enumerate(names)}
        assert extract(rng, files) == ([(n - 1, n) for n in range(20)], [])
        del files[names[1]]
        assert extract(rng, files)[1] == ["rotated"] * shows_gaps


@pytest.mark.parametrize("names", [x for x, _ in NAMES])
def test_files_whose_times_overlap_are_different_logs(names):
    files = {name: range(i, 20, 4) for i, name in enumerate(names)}
    assert extract(random.Random(0), files) == ([(max(n - 4, -1), n) for n in range(20)], [])


def test_threads_may_write_slightly_out_of_order():
    events, listed = extract(random.Random(0), {"app.log.1": [0, 21], "app.log": [20, 30]})
    assert (events, listed) == ([(-1, 0), (0, 21), (21, 20), (20, 30)], ["earlier"])


def test_numbered_files_stay_nodes_if_the_rules_read_their_names():
    Path("rules.toml").write_text(RULES.replace("before = ", "node = 'node', before = "))
    assert extract(random.Random(0), {"n.1.log": [0], "n.3.log": [1]}) == ([(-1, 0), (-1, 1)], [])


@pytest.mark.parametrize(
    ("older", "before", "listed"), [("n-1.log", -1, []), ("n.1.log", 0, ["one log"])]
)
def test_a_name_that_may_be_a_nodes_is_never_joined_silently(older, before, listed):
    Path("rules.toml").write_text(RULES.replace("before = ", "node = 'node', before = "))
    assert extract(random.Random(0), {older: [0], "n.log": [1]}) == ([(-1, 0), (before, 1)], listed)


def test_a_clock_that_was_set_back_hides_no_missing_file():
    files = {"app.log.3": [0, 9], "app.log.1": [20, 30], "app.log": [27, 40]}
    assert set(extract(random.Random(0), files)[1]) == {"one log", "rotated", "earlier"}


CHAIN = """[[event]]
learn.seen = { key = "'last'", value = "name" }
give = { name = "name", before = "seen['last'] if has(seen['last']) else ''" }
"""
NODES = CHAIN.replace("give = { ", "give = { node = 'node', ")
EARLY, MIDDLE, LATE, TIED, UNTIMED = [0, 1], [2, 3], [4, 5], [9], [None]
DAY, NEXT_DAY = "2026-07-01", "2026-07-02"


def join(rules, files):
    """Whether each file with events goes on from the one before it, and the doubts about that."""
    Path("rules.toml").write_text(rules)
    for name, times in files.items():
        lines = (json.dumps({"name": name} | ({} if x is None else {"ts": x})) for x in times)
        Path(name).write_text("".join(line + "\n" for line in lines))
    found = spectrace.extract("rules.toml", list(reversed(files)))
    joins = {(x["before"], x["name"]) for x in found.events if x["before"] not in ("", x["name"])}
    assert joins in (set(), set(pairwise(name for name in files if files[name])))
    return bool(joins), [x.subject for x in found.gaps if x.subject in ("one log", "rotated")]


@pytest.mark.parametrize(
    ("older", "newer", "if_plain", "if_nodes"),
    [
        ("messages.1", "messages", True, True),
        ("app.log-1", "app.log", True, True),
        ("app-1.log", "app.log", True, False),
        ("app-1.log", "app-2.log", False, False),
        ("app.2.log", "app.1.log", True, False),
        ("app.log.2", "app.log.1", True, True),
        ("app.log-2", "app.log-1", True, True),
        (f"messages-{DAY}", f"messages-{NEXT_DAY}", True, True),
        (f"app-{DAY}.log", "app.log", True, True),
        ("app.log", "other.log", False, False),
    ],
)
def test_which_names_are_those_of_one_log(older, newer, if_plain, if_nodes):
    files = {older: EARLY, newer: LATE}
    assert [join(rules, files) for rules in (CHAIN, NODES)] == [(if_plain, []), (if_nodes, [])]


@pytest.mark.parametrize(
    ("pattern", "names", "nodes", "is_joined"),
    [
        (r"(?P<node>\d+)$", ["app.log.8081", "app.log.8082"], ["8081", "8082"], False),
        (r"(?P<node>\w+)\.log$", ["app.log.2", "app.log.1"], ["app", "app"], True),
        ("(?P<node>.*)", ["app.log.2"], ["app.log.2"], False),
    ],
    ids=["ports", "only the current name", "alone"],
)
def test_the_node_of_a_numbered_file(pattern, names, nodes, is_joined):
    files = dict(zip(names, (EARLY, LATE), strict=False))
    assert join(f"file = '{pattern}'\n{NODES}", files) == (is_joined, [])
    assert [x["node"] for x in spectrace.extract("rules.toml", names).events][::2] == nodes


def test_a_name_that_the_rules_cannot_read_is_refused():
    with pytest.raises(spectrace.UsageError, match="its name does not match `file`"):
        join(f"file = '^(?P<node>\\d)$'\n{NODES}", {"app.log": EARLY})


TIMED_FILES = {
    "tied numbers": ({"a.log.2": TIED, "a.log.1": TIED}, True, ["one log"]),
    "tied dates": ({f"a.log.{DAY}": TIED, "a.log": TIED}, True, ["one log"]),
    "tied parts of a day": ({f"a-{DAY}.0.log": TIED, f"a-{DAY}.1.log": TIED}, True, ["one log"]),
    "tied nodes": ({"n.2.log": TIED, "n.1.log": TIED}, False, []),
    "no times before": ({"a.log.1": UNTIMED, "a.log": LATE}, True, ["one log"]),
    "no times after": ({"a.log.1": EARLY, "a.log": UNTIMED}, True, ["one log"]),
    "an empty file": ({"a.log.2": EARLY, "a.log.1": [], "a.log": LATE}, True, []),
    "overlap around it": ({"a.log.2": [0, 30], "a.log.1": [], "a.log": [5, 40]}, False, []),
    "one overlap": ({"a.log.2": EARLY, "a.log.1": [9, 30], "a.log": [20, 40]}, True, ["one log"]),
    "and no current file": ({"a.log.3": EARLY, "a.log.2": [9, 30], "a.log.1": [20, 40]}, False, []),
    "the first is missing": ({"a.log.2": EARLY, "a.log": LATE}, True, ["rotated"]),
    "only older ones": ({"a.log.3": EARLY, "a.log.2": LATE}, True, []),
    "rising numbers": ({"a.log.7": EARLY, "a.log.8": MIDDLE, "a.log": LATE}, True, []),
    "years": ({"a.log.2024": EARLY, "a.log.2026": LATE}, True, []),
    "a late part of a day": ({f"a-{DAY}.3.log": EARLY, "a.log": LATE}, True, []),
    "parts of two days": ({f"a-{DAY}.1.log": EARLY, f"a-{NEXT_DAY}.3.log": LATE}, True, []),
}


@pytest.mark.parametrize("case", TIMED_FILES)
def test_what_the_times_and_numbers_of_files_leave_in_doubt(case):
    files, is_joined, doubts = TIMED_FILES[case]
    assert join(CHAIN, files) == (is_joined, doubts)


def test_a_missing_rotated_file_is_no_pass():
    assert join(CHAIN, {"app.2.log": EARLY, "app.log": LATE}) == (True, ["rotated"])
    found = spectrace.extract("rules.toml", ["app.2.log", "app.log"])
    assert (found.verdict, found.exit) == ("unknown", 20)
    found = spectrace.extract("rules.toml", ["app.log"])
    assert (found.verdict, found.exit) == ("done", 0)
