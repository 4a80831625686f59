"""Logs over connections that need no costly search, and what is shown when one is needed."""

import json
from itertools import count

import pytest

import spectrace
from spectrace.logs.api import validate
from spectrace.logs.spec import search
from spectrace.logs.spec.breaks import BreakRunner
from spectrace.logs.spec.supply import Supply
from spectrace.logs.validation.turns import Ended
from spectrace.logs.validation.validate import Validation

SPEC = """protocol store
network tcp
message Put(n: 0..99)
message Done(n: 0..99)
single process Client
    var next: 0..99? = none
    action Prepare(n: 0..99)
        next := n
    action Send(n: 0..99)
        require next == n
        next := none
        send Put(n)
    action Repeat(n: 0..99)
        send Put(n)
        send Put(n)
    on Done(_)
        pass
    on disconnect(Server)
        next := none
single process Server
    var last: 0..99 = 0
    on Put(n)
        last := n
        send Done(n)
    on disconnect(Client)
        pass
invariant Small: last < 90
"""
BINDING = """faults = ["disconnect <= 3"]
[names]
n = "int = n"
[[event]]
when = "ev == 'put'"
do = "on Put"
[[event]]
when = "ev == 'closed'"
do = "Server.on disconnect(Client)"
[[event]]
when = "ev == 'send'"
do = "Prepare; Send"
[[event]]
when = "ev == 'repeat'"
do = "Repeat"
[[event]]
when = "ev == 'done'"
do = "on Done"
"""
STEPS = "Prepare", "Send", "Client.on disconnect(Server)"
SILENT = "".join(f'[[silent]]\ndo = "{step}"\n' for step in STEPS)


@pytest.fixture
def run(tmp_path):
    def run(events, more="", **options):
        lines = (json.dumps({"ev": ev, "n": n}) + "\n" for ev, n in events)
        (tmp_path / "log.ndjson").write_text("".join(lines))
        (tmp_path / "b.toml").write_text(BINDING + more)
        return spectrace.validate(SPEC, tmp_path / "log.ndjson", tmp_path / "b.toml", **options)

    return run


def test_the_log_of_a_server_needs_few_breaks_and_candidates(run, monkeypatch):
    tries = count()
    plain = BreakRunner.run
    monkeypatch.setattr(BreakRunner, "run", lambda *args: (next(tries), plain(*args))[1])
    puts = [("put", n) for n in range(10)]
    result = run([*puts, ("closed", 0), *puts], SILENT)
    assert result.verdict == "accept" and result.data()["most_explanations"] < len(puts)
    assert next(tries) < 10


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("events", "more", "is_short"),
    [
        ([("send", 1), ("put", 2)], "", True),
        ([("send", 1), ("put", 1), ("put", 1)], "", True),
        ([("send", 1), ("put", 1), ("done", 2)], "", True),
        ([("put", 1), ("send", 1)], "", True),
        ([("repeat", 1), ("send", 2), ("put", 1), ("put", 2), ("put", 2)], "", False),
        ([("send", 2), ("repeat", 1), ("put", 1)], "", False),
        ([("send", 1), ("put", 2)], '[[silent]]\ndo = "Send"', False),
    ],
)
def test_messages_are_counted(run, monkeypatch, events, more, is_short):
    answers = []
    plain = Supply.find_impossible
    monkeypatch.setattr(Supply, "find_impossible", lambda *x: answers.append(plain(*x)))
    assert run(events, '[[silent]]\ndo = "on Done"\n' + more).verdict == "reject"
    assert bool(answers[0]) == is_short


@pytest.mark.verdict
def test_a_count_decides_where_the_complete_search_gives_up(run, monkeypatch):
    def give_up(*_):
        raise Ended(None)

    monkeypatch.setattr(Validation, "_search_further", give_up)
    result = run([("send", 1), ("put", 1), ("put", 1)], '[[silent]]\ndo = "on Done"')
    assert result.place.endswith(":3") and "received more often" in str(result)


def test_a_client_may_lose_a_reply_unseen(tmp_path):
    spec = SPEC.replace("single process Client\n", "single process Client\n    dials Server\n")
    spec = spec.replace("on Done(_)\n        pass", "on Done(_)\n        got := true")
    spec = spec.replace("    action Prepare", "    var got: bool = false\n    action Prepare")
    spec = spec.replace("require next == n", "require next == n and not got")
    events = [("put", 1), ("closed", 0), ("put", 1)]
    lines = (json.dumps({"ev": ev, "n": n}) + "\n" for ev, n in events)
    (tmp_path / "log.ndjson").write_text("".join(lines))
    (tmp_path / "b.toml").write_text(BINDING + SILENT + '[[silent]]\ndo = "on Done"')
    result = spectrace.validate(spec, tmp_path / "log.ndjson", tmp_path / "b.toml")
    assert result.verdict == "accept" and not result.data()["thorough"]


def test_progress_shows_the_first_suspect(run, monkeypatch):
    monkeypatch.setattr(validate, "PROGRESS_SECONDS", -1)
    shown = []
    run([("put", 1), ("put", 2), ("put", 95)], SILENT, progress=shown.append)
    suspect = next(n for n, text in enumerate(shown) if text.startswith("suspect"))
    assert "log.ndjson:1: trying all alternatives" in shown[suspect - 1]
    assert "log.ndjson:3" in shown[suspect]


def test_progress_names_a_costly_property(run, monkeypatch):
    monkeypatch.setattr(validate, "PROGRESS_SECONDS", -1)
    monkeypatch.setattr(search, "perf_counter", lambda: 0)  # all else takes no time
    monkeypatch.setattr("spectrace.logs.compiled.properties.perf_counter", count().__next__)
    shown = []
    run([("send", 1), ("put", 1), ("done", 1)], progress=shown.append)
    assert "checking `Small` takes most of the time" in shown[-1]


def test_a_silent_writer_is_shown(run):
    more = '[[event]]\nwhen = "ev == \'get\'"\ndo = "on Done"\nafter.last = "0"\n'
    result = run([("send", 1), ("get", 1)], more + '[[silent]]\ndo = "on Put"')
    assert "log.ndjson:2, without a line: on Put" in result.data()["diagnosis"]["before"][0]


@pytest.mark.parametrize("table", ["", "[after]\n", "[order]\n"])
def test_a_key_at_the_bottom_is_to_be_moved_up(run, table):
    with pytest.raises(spectrace.UsageError, match="at_end") as error:
        run([("send", 1)], f'{table}at_end = ["last == 1"]')
    assert "move it up" in error.value.hint


def test_a_break_may_lose_more_replies_than_silent_steps_could_receive(run):
    puts = [("put", n) for n in range(12)]
    result = run([*puts, ("closed", 0), *puts], SILENT + '[[silent]]\ndo = "on Done"\n')
    assert result.verdict == "accept" and not result.result.thorough
