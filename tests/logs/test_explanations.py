"""The steps that explain a log, the instance that they are from, and what `--strict` asks."""

from __future__ import annotations

import json
import random
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.core.explorer.page import render_view
from spectrace.core.tla.semantics.values import find_layers
from spectrace.logs.files import encodings
from spectrace.logs.tla import validation

from .test_audit import TRACES, validate

SPEC = """protocol loans
sort Book
param most: int = 9
param depth: int = 9
var out: map Book -> 0..9 = {b: 0 for b in Book}
action Lend(b: Book, days: 1..9)
    require out[b] == 0 and days <= most
    out[b] := days
action Return(b: Book)
    require out[b] > 0
    out[b] := 0
"""
MODULE = r"""---- MODULE Loans ----
EXTENDS Naturals
CONSTANT Book
VARIABLE out, late
Init == out = [b \in Book |-> 0] /\ late = 0
Lend(b, days) == out[b] = 0 /\ out' = [out EXCEPT ![b] = days] /\ UNCHANGED late
Return(b) == out[b] > 0 /\ out' = [out EXCEPT ![b] = 0] /\ UNCHANGED late
Wait == late' = late + 1 /\ UNCHANGED <<out>>
Next == Wait \/ \E b \in Book : Return(b) \/ \E days \in 1..9 : Lend(b, days)
Types == out \in [Book -> (0..9) \ {4}]
InTime == \A b \in Book : out[b] + late < 9
Back == \A b \in Book : out[b] > 0 ~> out[b] = 0
Stays == [](late > 0 => [](late > 0))
====
"""
CONFIG = 'CONSTANT Book = {"x"} INIT Init NEXT Next INVARIANT Types InTime'
LEND = """sizes.Book = { from = "book" }
names.b = "Book = book"
event = [{ when = "has(days)", do = "Lend(days = days)" }]
"""
SILENT = LEND + 'silent = [{ do = "Return" }]'
LINES = [{"book": "emma", "days": 2}, {"book": "kim", "days": 1}, {"book": "emma", "days": 3}]


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("loans.spec").write_text(SPEC)
    Path("Loans.tla").write_text(MODULE)
    Path("Loans.cfg").write_text(CONFIG)


def list_open(result):
    return [entry.title for entry in result.not_checked if not entry.is_excused]


@pytest.mark.parametrize(
    ("spec", "per"), [("loans.spec", None), ("loans.spec", "Book"), ("Loans.tla", None)]
)
def test_an_explanation_has_all_steps_and_can_be_opened(spec, per):
    result = validate(spec, LINES, SILENT, per=per, explain=True, output="t.itf.json")
    labels = result.explanation.labels
    assert [label.replace('"', "") for label in labels] == [
        "Lend(emma, 2)  (log:1)",
        "Lend(kim, 1)  (log:2)",
        "Return(emma)  (not logged)",
        "Lend(emma, 3)  (log:3)",
    ]
    assert result.explanation.trace[-1].state["out"]["emma"] == 3
    assert [row["place"] for row in result.data()["explanation"][-2:]] == [None, "log:3"]
    assert labels[2] in str(result) and labels[2] in str(spectrace.show("t.itf.json"))
    assert "(not logged)" in result.html()
    run = spectrace.explorer(spec, start="t.itf.json")
    assert len(run) == 4 and run.next
    assert len(spectrace.explorer(spec, start="t.itf.json", step=1)) == 1


@pytest.mark.parametrize(
    "log", ["two_phase_commit/accepted/commit", "paxos/accepted/two_proposers"]
)
def test_an_explanation_with_messages_is_a_behaviour(log):
    spec = log.partition("/")[0]
    result = spectrace.validate(spec, TRACES / f"{log}.ndjson", output="t.itf.json")
    assert spectrace.validate(spec, "t.itf.json").verdict == "accept"
    run = spectrace.explorer(spec, start="t.itf.json")
    assert len(run) == result.audit.total_steps and run.properties


def test_steps_that_the_spec_cannot_list_are_shown_as_they_are():
    Path("Loans.tla").write_text(MODULE.replace("1..9", "Nat"))
    labels = validate("Loans.tla", LINES, SILENT, output="t.itf.json").explanation.labels
    run = spectrace.explorer("Loans.tla", start="t.itf.json")
    assert (run.labels, run.state["out.emma"], run.next) == (labels, "3", [])
    assert "step 1 of the trace is not possible" in str(run)
    assert (
        render_view(run.back())["next"][0]["label"] == run.data()["next"][0]["label"] == labels[3]
    )
    with pytest.raises(UsageError, match="only the steps"):
        run.reach("late = 1")
    run.save("three.itf.json")
    assert spectrace.explorer("three.itf.json").go([0] * 4).state == run.state


@pytest.mark.parametrize("network", ["bag", "fifo"])
def test_an_inferred_duplication_is_a_step(network):
    Path("bell.spec").write_text(
        f"protocol bell\nnetwork {network}\nmessage Ring\nsingle process Door\n"
        "    action Press\n        send Ring\n    on Ring\n        require true\n"
    )
    binding = """faults = ["duplication <= 2"]
receive = { when = "has(got)", message = "got" }
event = [{ when = "not has(got)", do = "Press" }]
"""
    lines = [{}, *[{"got": {"type": "Ring"}}] * 3]
    explanation = validate("bell.spec", lines, binding, output="t.itf.json").explanation
    assert explanation.places == ["log:1", None, "log:2", None, "log:3", "log:4"]
    run = spectrace.explorer("bell.spec", start="t.itf.json")
    assert run.trace.steps[1].kind == "duplication"


@pytest.mark.parametrize("spec", ["loans.spec", "Loans.tla"])
def test_an_extracted_log_needs_no_declaration_and_shows_its_lines(spec):
    Path("desk.log").write_text("1 emma 2\n2 kim 1\n3 emma 3\n")
    rules = "line = '(?P<time>.) (?P<b>.*) (?P<n>.)'\n[[event]]\ngive.book = 'b'\ngive.days = 'n'"
    Path("rules.toml").write_text(rules)
    spectrace.extract("rules.toml", ["desk.log"], output="events")
    lines = list(map(json.loads, Path("events").read_text().splitlines()))
    rejected = validate(spec, lines, LEND)
    assert "log:4, from desk.log:3" in str(rejected) and "days = days" not in rejected.html()
    assert "(desk.log:2)" in rejected.html() and "(desk.log:3)" in rejected.html()
    result = validate(spec, lines[:3], LEND)
    assert result.not_checked == [] and "4 of 4 values" in str(result)
    assert "100.0% of" in str(spectrace.mutate(spec, "log", jobs=1))
    Path("rules.toml").write_text(f"{rules}\ngive.i = 'n'")
    spectrace.extract("rules.toml", ["desk.log"], output="events")
    assert list_open(spectrace.validate(spec, "events")) == ["field i"]


@pytest.mark.parametrize(
    ("items", "code"), [("most = 1", 20), ("most = len(Book)", 20), ("depth = 1", 0)]
)
def test_a_first_instance_that_differs_is_named(items, code):
    Path("loans.spec").write_text(f"{SPEC}instance short: Book = 1, {items}\n")
    result = validate("loans.spec", LINES[:2], LEND)
    assert (result.verdict, result.exit) == ("inconclusive" if code else "accept", code)
    assert "`-i short` would use" in str(result) and "instance: most = 9" in str(result)
    assert validate("loans.spec", LINES[:2], LEND, strict=True, sizes={"most": 9}).exit == 0
    chosen = validate("loans.spec", LINES[:2], LEND, instance="short", strict=True)
    assert chosen.exit == (14 if items == "most = 1" else 0)
    assert chosen.data()["instance"]["name"] == "short"


@pytest.mark.slow
@pytest.mark.parametrize(("network", "code"), [("fifo", 20), ("set", 0)])
def test_only_a_stricter_network_can_hide_a_rejection(network, code):
    Path("bell.spec").write_text(
        "protocol bell\nnetwork bag\nmessage Ring\nsingle process Door\n"
        "    action Press\n        send Ring\n    on Ring\n        require true\n"
        f"instance wired: network {network}\n"
    )
    result = validate("bell.spec", [{}], 'event = [{ do = "Press" }]', strict=True)
    assert result.exit == code and f"would use network {network}" in str(result)


def test_a_temporal_property_that_a_log_can_violate_is_named():
    Path("Loans.cfg").write_text(f"{CONFIG} PROPERTY Back Stays")
    assert "only `check` covers Back and Stays" in str(validate("Loans.tla", LINES[:1], LEND))
    Path("loans.spec").write_text(f"{SPEC}recoverable AllIn: forall b: Book. out[b] == 0")
    result = validate("loans.spec", LINES[:1], LEND)
    assert not list_open(result) and "AllIn" in result.lines()[-1]


@pytest.mark.parametrize(
    ("ignore", "listed"),
    [
        ("ev == 'x'", []),
        ("ev in ['x', 'y']", []),
        ("not has(days)", ["rule Return"]),
        ("has(ev)", ["rule Return"]),
        ("level == 'debug'", ["rule Return"]),
    ],
)
def test_an_unused_rule_needs_a_declaration_if_its_lines_may_be_swallowed(ignore, listed):
    rules = LEND.replace("}]", """}, { when = "ev == 'back'", do = "Return" }]""")
    result = validate(
        "loans.spec", [LINES[0], {"ev": "x", "level": "debug"}], f'{rules}ignore = ["{ignore}"]'
    )
    assert list_open(result) == listed


def test_a_rule_for_lines_without_a_field_loses_none_to_a_rule_for_its_value():
    rules = LEND.replace("has(days)", "days == 2")
    rules = rules.replace("}]", '}, { when = "not has(days)", do = "Return" }]')
    assert list_open(validate("loans.spec", LINES[:1], rules)) == []


def test_a_rule_behind_a_wider_one_needs_a_declaration():
    rules = LEND.replace("}]", '}, { when = "days > 0", do = "Return" }]')
    assert list_open(validate("loans.spec", LINES[:1], rules)) == ["rule Return"]


def test_lines_that_are_grouped_with_a_header_need_a_rule():
    lines = [{"i": 1, "ev": "meta", "nodes": []}, {"book": "emma"}, LINES[0]]
    with pytest.raises(UsageError, match="log:1-2: no"):
        validate("loans.spec", lines, LEND + 'group.begin = "has(i) or has(days)"')


@pytest.mark.parametrize(
    "times",
    [
        ("2026-03-04T10:00:00.001Z", "2026-03-04T10:00:00.005Z"),
        (1772618400.001, 1772618400.005),
        (1772618400001, 1772618400005),
        (1772618400001000000, 1772618400005000000),
    ],
)
def test_an_uncertainty_may_have_a_unit(times):
    lines = [{"book": "emma", "node": 1, "ts": times[0]}, LINES[0] | {"node": 2, "ts": times[1]}]
    rules = LEND.replace("}]", '}, { do = "Return" }]') + 'order.by = "time"\norder.uncertainty = '
    assert validate("loans.spec", lines, rules + '"5ms"').verdict == "accept"
    assert validate("loans.spec", lines, rules + '"3 ms"').verdict == "reject"
    with pytest.raises(UsageError, match="no duration"):
        validate("loans.spec", lines, rules + '"soon"')
    with pytest.raises(UsageError, match="log:1: the unit of `ts` is unknown"):
        validate("loans.spec", [lines[1] | {"ts": 17}], rules + '"5ms"')


def test_the_events_of_a_span_are_read_or_listed():
    days = [{"key": "days", "value": {"intValue": "2"}}]
    span = {"name": "emma", "startTimeUnixNano": 1, "endTimeUnixNano": 2, "droppedEventsCount": 1}
    span["events"] = [{"name": "lent", "attributes": days}] * 2
    lines = [{"resourceSpans": [{"scopeSpans": [{"spans": [span]}]}]}]
    rules = 'sizes.Book = ["emma"]\norder.uncertainty = "1ms"\n[[event]]\ndo = '
    listed = list_open(validate("loans.spec", lines, rules + '"Lend(b = name, days = 1)"'))
    assert {"field events[].days", "event span events that a limit has dropped"} <= {*listed}
    each = '"Lend{len(events)}(b = name, days = events[i].days)"'
    assert validate("loans.spec", lines, rules + each).verdict == "reject"


def test_an_overlong_line_is_refused(monkeypatch):
    monkeypatch.setattr(encodings, "MAX_LINE_BYTES", 1 << 20)
    with pytest.raises(UsageError, match="log:2: this line is longer than 1 MiB"):
        validate("loans.spec", [LINES[0], {"book": "x" * (2 << 20)}], LEND)
    with pytest.raises(UsageError, match="log:2: this line is longer"):
        spectrace.linearizable("log")


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(14))
def test_layered_functions_give_the_report_of_plain_ones(seed, monkeypatch):
    rng = random.Random(seed)
    books = [[f"b{n}" for n in range(260)], [*range(1, 261)], [*range(260)]][seed % 3]
    lines = []
    for book in rng.sample(books, 30):
        lines.append({"ev": "Lend", "node": book, "out": rng.choice([1, 2, 3] * 20 + [4, 8, 9])})
        lines += rng.choice([[], [], [{"ev": "Return", "b": book}], lines[-1:]])
        lines += [{"ev": "Wait"}] * (rng.random() < 0.1)
    binding = f'sizes.Book = {books}\nsilent = [{{ do = "Return(b = node)", when = "has(node)" }}]'
    layered = validate("Loans.tla", lines, binding, audit="full")
    assert find_layers(layered.result.search.frontier[0].state["out"])
    monkeypatch.setattr(validation, "layer_states", lambda _, states: states)
    plain = validate("Loans.tla", lines, binding, audit=False)
    assert (layered.verdict, layered.diagnosis) == (plain.verdict, plain.diagnosis)
