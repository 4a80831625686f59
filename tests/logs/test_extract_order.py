"""`extract` changes no order without saying so, and reads tables without a header."""

import pytest

import spectrace

EVENT = '\n[[event]]\ngive = { ev = "ev" }\n'
HISTORY = '{"steps": [\n{"ev": "a", "time": 5},\n{"ev": "b", "time": 3}]}\n'
CLOCK = "line = '(?P<time>\\S+) (?P<ev>.*)'"


@pytest.fixture
def extract(tmp_path):
    def run(rules, logs):
        (tmp_path / "rules.toml").write_text(rules + EVENT)
        for name, text in logs.items():
            (tmp_path / name).write_text(text)
        found = spectrace.extract(tmp_path / "rules.toml", [tmp_path / name for name in logs])
        listed = [x.subject for x in found.not_checked if not x.is_excused]
        return [(x["ev"], x["at"]) for x in found.events], listed

    return run


@pytest.mark.parametrize(
    ("sort", "order", "listed"),
    [("", "ba", ["sorted"]), ("sort = true", "ba", []), ("sort = false", "ab", [])],
)
def test_the_items_of_each(extract, sort, order, listed):
    places = {"a": "h.json:1#1", "b": "h.json:1#2"}
    events = [(x, places[x]) for x in order]
    assert extract(f'each = "steps"\n{sort}', {"h.json": HISTORY}) == (events, listed)


@pytest.mark.parametrize(
    ("first", "second", "order", "listed"),
    [
        ("23:50:00 a\n00:10:00 c\n", "00:05:00 b\n", "abc", ["midnight"]),
        ("23:50:00 a\n00:10:00 c\n", "23:55:00 b\n", "abc", []),
        ("23:50:00 a\n", "00:05:00 b\n", "ba", ["midnight"]),
        ("09:00:00 a\n23:59:00 c\n", "00:01:00 b\n", "bac", ["midnight"]),
        ("09:00:00 a\n22:00:00 c\n", "09:05:00 b\n", "abc", []),
    ],
)
def test_logs_without_dates(extract, first, second, order, listed):
    events, found = extract(CLOCK, {"x.log": first, "y.log": second})
    assert ("".join(ev for ev, _ in events), found) == (order, listed)


def test_a_rotated_log_goes_on_after_midnight(extract):
    _, listed = extract(CLOCK, {"x.log.1": "23:59:00 a\n", "x.log": "00:01:00 b\n"})
    assert listed == []


def test_a_table_without_a_header(extract):
    table = '1,"two\n\nlines, ""quoted""",more\n2,5" disk\nshort\n3,"cut\n'
    assert extract('csv = ["time", "ev"]', {"db.csv": table}) == (
        [('two\n\nlines, "quoted"', "db.csv:1"), ('5" disk', "db.csv:4")],
        ["unreadable"],
    )


@pytest.mark.parametrize(
    "rules", ['csv = ["ev", "ev"]', "csv = ['ev']\nline = 'a\\nb'", "sort = false"]
)
def test_wrong_keys(extract, rules):
    with pytest.raises(spectrace.UsageError, match=r"rules\.toml:1"):
        extract(rules, {"x.log": "1 a\n"})


def test_an_event_that_receives_and_sends_keeps_all_its_ids(tmp_path):
    pair = "[[pair]]\nsend = \"ev == '{}'\"\nreceive = \"ev == '{}'\"\nsent = '1'\nreceived = '1'\n"
    pairs = "".join(pair.format(*names) for names in ["ab", "bc", "bd"])
    (tmp_path / "rules.toml").write_text(CLOCK + EVENT + "\n" + pairs)
    for name in "abcd":
        (tmp_path / name).write_text(f"10:00:00 {name}\n")
    found = spectrace.extract(tmp_path / "rules.toml", [tmp_path / name for name in "dcba"])
    assert [(x["ev"], x["mid"], x.get("sent_mid")) for x in found.events] == [
        ("a", "m1", None),
        ("b", "m1", ["m2", "m3"]),
        ("d", "m3", None),
        ("c", "m2", None),
    ]


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("newer", "older", "order", "listed"),
    [
        ("app.log.gz", "app.log.1.gz", "ab", []),
        ("app.log.xz", "app.log-20260701", "ab", []),
        ("app.log", "app.log.0", "ab", []),
        ("app.log", "app.log.2026", "ab", []),
        ("app.log", "app.log.2.gz", "ab", ["rotated"]),
        ("app.log", "app.2.log", "ab", ["rotated"]),
        ("app.log.1", "app.log.2", "ab", []),
        ("app.log.1", "app.log.3", "ab", ["rotated"]),
        ("node.1", "node.2", "ab", []),
        ("node-1.log", "node-3.log", "ab", []),
    ],
)
def test_rotated_files_are_one_log_or_listed(extract, newer, older, order, listed):
    events, subjects = extract(CLOCK, {newer: "10:00:01 b\n", older: "10:00:00 a\n"})
    assert ("".join(ev for ev, _ in events), subjects) == (order, listed)


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("newer", "older", "order", "listed"),
    [("app.log", "app.log.1", "ab", ["one log"]), ("node.1", "node.2", "ba", [])],
)
def test_the_user_is_asked_if_times_cannot_tell(extract, newer, older, order, listed):
    events, subjects = extract(CLOCK, {newer: "10:00:00 b\n", older: "10:00:00 a\n"})
    assert ("".join(ev for ev, _ in events), subjects) == (order, listed)


def test_numbered_logs_that_the_rules_tell_apart_are_not_rotated(extract):
    logs = {"raft.log.1": "10:00:00 a\n", "raft.log.2": "10:00:01 b\n"}
    assert extract(f"{CLOCK}\nfile = 'log[.](?P<node>[0-9])'", logs)[1] == []


@pytest.mark.parametrize(("end", "count"), [("", 1), ("\n", 0)])
def test_a_last_line_that_may_be_cut_off_is_listed(tmp_path, end, count):
    (tmp_path / "rules.toml").write_text(CLOCK + EVENT)
    (tmp_path / "app.log").write_text(f"10:00:00 a\n10:00:01 b{end}")
    found = spectrace.extract(tmp_path / "rules.toml", [tmp_path / "app.log"])
    assert [x.subject for x in found.not_checked].count("line end") == count
