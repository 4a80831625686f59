"""Files are one log if their times say so, under each usual pattern of names."""

import random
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
