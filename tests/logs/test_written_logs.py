"""Logs as programs write them, steps that trace specs have, and searches that stay small."""

import json
from pathlib import Path
from random import Random

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.base.errors import UsageError
from spectrace.logs.validation.search import LogSearch

SHOP = r"""---- MODULE Shop ----
EXTENDS Integers, Sequences
CONSTANT Till
VARIABLES sold, line, open, clock, last
Init == /\ sold = [t \in Till |-> 0] /\ line = [t \in Till |-> <<>>]
        /\ open = {} /\ clock = 0 /\ last = <<>>
Open(t) == t \notin open /\ open' = open \cup {t} /\ UNCHANGED <<sold, line, clock, last>>
Close(t) == t \in open /\ open' = open \ {t} /\ UNCHANGED <<sold, line, clock, last>>
Join(t, who) == /\ line' = [line EXCEPT ![t] = Append(@, [who |-> who])]
                /\ UNCHANGED <<sold, open, clock, last>>
Sell(t) == /\ sold' = [sold EXCEPT ![t] = @ + 1] /\ last' = Append(last, t)
           /\ UNCHANGED <<line, open, clock>>
Tick == clock' = clock + 1 /\ UNCHANGED <<sold, line, open, last>>
Next == Tick \/ \E t \in Till : Open(t) \/ Close(t) \/ Sell(t) \/ \E who \in STRING : Join(t, who)
Refund(t, n) == sold' = [sold EXCEPT ![t] = @ - n] /\ UNCHANGED <<line, open, clock, last>>
Stock == \A t \in Till : sold[t] \in 0..8
Timed == clock >= 0
====
"""
SPEC = """protocol shop
sort Till
var line: seq[0..3, 4] = []
var open: set[Till] = {}
var busy: bool = false
var clock: 0..999 = 0
action Open(t: Till)
    require t not in open
    open += {t}
action Close(t: Till)
    require t in open
    open -= {t}
action Join(n: 0..3)
    line := line + [n]
    busy := true
action Tick
    clock := clock + 1
"""
SPEC_RULES = """sizes = { Till = ["a", "b"] }
after = { line = "line", open = "open", busy = "busy" }
names = { t = "Till = node" }
event = [
  { when = "ev == 'Open'", do = "Open" },
  { when = "ev == 'Close'", do = "Close if enabled" },
  { when = "ev == 'Join'", do = "Join" },
]
"""
RULES = """after = { open = "open", "sold[t]" = "sold" }
names = { t = "node" }
event = [
  { when = "ev == 'Open'", do = "Open" },
  { when = "ev == 'Close'", do = "Close if enabled" },
  { when = "ev == 'Sell'", do = "Sell if enabled" },
  { when = "ev == 'Refund'", do = "Refund(n = n)" },
]
"""
BOTH = pytest.mark.parametrize(("spec", "rules"), [("Shop.tla", RULES), ("shop.spec", SPEC_RULES)])
OPEN = {"ev": "Open", "node": "a"}
CLOSE = {"ev": "Close", "node": "a"}
SELL = {"ev": "Sell", "node": "a"}
JOIN = {"ev": "Join", "node": "a", "who": "x"}


@pytest.fixture(autouse=True)
def shop(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("Shop.tla").write_text(SHOP)
    Path("Shop.cfg").write_text(
        "CONSTANT Till = {a, b, c, d, e} INIT Init NEXT Next INVARIANTS Stock Timed"
    )
    Path("shop.spec").write_text(SPEC)


def validate(lines, binding="", spec="Shop.tla", **options):
    texts = [line if isinstance(line, str) else json.dumps(line) for line in lines]
    Path("log").write_text("\n".join(texts) + "\n")
    Path("b.toml").write_text(binding)
    return spectrace.validate(spec, "log", "b.toml", **options)


def declare_absent(*comparisons):
    """The line of a binding for comparisons whose fields the log lacks."""
    return f"not_checked = {json.dumps([f'comparison {x}' for x in comparisons])}\n"


def list_sales(count):
    return [
        {"ev": "Sell", "node": t, "sold": n, "line": [], "vc": {t: n}}
        for n in range(1, count + 1)
        for t in "abcde"
    ]


@pytest.mark.parametrize(("count", "last", "why"), [(8, 7, "behaviour"), (9, 9, "property")])
def test_independent_events_are_tried_in_one_order(count, last, why):
    lines = list_sales(count)[: 5 * count - 4]
    lines[-1]["sold"] = last
    result = validate(lines, "states = 10\norder = { by = 'clock' }\n[[silent]]\ndo = 'Tick'")
    assert (result.verdict, result.place) == ("reject", f"log:{len(lines)}")
    assert result.diagnosis.about == why


def test_nodes_that_share_nothing_need_no_second_search(monkeypatch):
    lines = list_sales(3)
    lines[6]["sold"] = 7
    monkeypatch.setattr(LogSearch, "defer_events", lambda *_: pytest.fail("a second search"))
    result = validate(lines, "order = { by = 'clock' }")
    assert (result.verdict, result.place) == ("reject", "log:7")


@BOTH
def test_an_unread_variable_does_not_multiply_the_candidates(spec, rules):
    binding = f"states = 3\n{rules}[[silent]]\ndo = 'Tick'\nrun = 3"
    result = validate([OPEN, CLOSE] * 5 + [OPEN, OPEN], binding, spec)
    assert (result.verdict, result.place) == ("reject", "log:12")


def test_a_variable_that_only_a_late_line_reads_is_kept():
    lines = [OPEN, CLOSE, OPEN | {"clock": 3}]
    assert validate(lines, "[[silent]]\ndo = 'Tick'").verdict == "accept"
    assert validate(lines[::2], "[[silent]]\ndo = 'Tick'").verdict == "reject"


def test_a_line_of_progress_names_the_cause(capsys, monkeypatch):
    monkeypatch.setattr("spectrace.logs.validation.depth_first.SHARE", 0)  # it would accept first
    lines = [{"ev": "Join", "node": "a", "who": str(n)} for n in range(8)]
    validate(lines, "[[event]]\ndo = 'Join(t = node, who = who)?'")
    assert run(["validate", "Shop.tla", "log", "-b", "b.toml"]) == 0
    shown = capsys.readouterr().err
    assert "log:8: 256 candidate states, which differ in `line`" in shown
    assert "Join may be left out" in shown


@BOTH
def test_a_step_is_left_out_only_where_it_is_not_enabled(spec, rules):
    rules = declare_absent("open = open", "sold[t] = sold") + rules
    assert validate([CLOSE, OPEN, CLOSE, CLOSE, OPEN], rules, spec).verdict == "accept"
    assert validate([OPEN, CLOSE | {"open": ["a"]}], rules, spec).verdict == "reject"


def test_a_step_that_violates_a_property_is_still_enabled():
    assert validate([SELL] * 9, RULES).diagnosis.property == "Stock"


def test_a_step_that_next_lacks_is_listed():
    refund = {"ev": "Refund", "node": "a", "n": 1, "sold": 0}
    result = validate([SELL, refund], declare_absent("open = open") + RULES)
    assert result.verdict == "accept"
    assert "action Refund" in [entry.title for entry in result.not_checked]
    assert "action Refund" not in [entry.title for entry in validate([SELL], RULES).not_checked]
    assert validate([SELL, SELL, refund], RULES).verdict == "reject"
    assert validate([refund | {"sold": -1}], RULES).diagnosis.property == "Stock"
    with pytest.raises(UsageError, match="`n` of Refund needs a value"):
        validate([{"ev": "Refund", "node": "a"}], RULES)


@pytest.mark.slow
def test_a_line_may_name_a_definition_of_the_binding():
    binding = """definitions = '''
    Apply(F(_), x) == F(x)
    Shut(t) == t \\in open /\\ \\E k \\in 0..3 : clock' = k /\\ open' = {}
               /\\ UNCHANGED <<sold, line, last>>'''"""
    shut = {"ev": "Shut", "node": "a", "k": 2, "clock": 2}
    assert validate([OPEN, shut, OPEN], binding).verdict == "accept"
    assert validate([OPEN, shut | {"k": 1}], binding).verdict == "reject"
    assert "`t \\in open` is false" in "".join(validate([shut], binding).diagnosis.reasons)


@BOTH
@pytest.mark.parametrize(
    ("lines", "right", "wrong"),
    [
        ([OPEN], {"a": {}}, {"a": {}, "b": {}}),
        ([OPEN], {"a": True, "b": False}, {"a": False, "b": True}),
        ([OPEN], "{a}", "{a, b}"),
        ([OPEN], '{"a"}', None),
        ([OPEN, CLOSE], None, {"a": {}}),
    ],
)
def test_the_notations_of_a_set(spec, rules, lines, right, wrong):
    rules = declare_absent("sold[t] = sold") + rules
    for value, verdict in [(right, "accept"), (wrong, "reject")]:
        assert validate([*lines[:-1], lines[-1] | {"open": value}], rules, spec).verdict == verdict


def test_a_named_range_has_its_own_notations():
    Path("dial.spec").write_text(
        "protocol dial\ntype Level = 0..3\nvar level: Level = 0\nvar turns: 0..3 = 0\n"
        "action Turn(to: Level)\n    level := to\n    turns += 1\n"
    )
    binding = """after = { level = "level", turns = "turns" }
    values = { Level = { high = "3", 1 = "0" } }
    event = [{ do = "Turn(to = to)" }]"""
    lines = [{"to": 1, "level": 0, "turns": 1}, {"to": 3, "level": "high"}]
    assert validate(lines, binding, "dial.spec").verdict == "accept"
    assert validate([{"to": 2, "level": "high"}], binding, "dial.spec").verdict == "reject"


def test_values_in_tla_syntax():
    assert validate([JOIN | {"line": '<<("who" :> "x")>>'}]).verdict == "accept"
    assert validate([JOIN | {"line": '{[who |-> "x"]}'}]).verdict == "reject"
    join = {"ev": "Join", "line": "<<2>>", "busy": "TRUE"}
    assert validate([join], SPEC_RULES, "shop.spec").verdict == "accept"
    assert validate([join | {"busy": "FALSE"}], SPEC_RULES, "shop.spec").verdict == "reject"
    line = JOIN | {"who": '[name |-> "x"]', "line": [{"who": "x"}]}
    assert validate([line], "fields = { who = 'tla(who).name' }").verdict == "accept"
    with pytest.raises(UsageError, match="no value in TLA"):
        validate([line | {"who": "[name"}], "fields = { who = 'tla(who).name' }")


@pytest.mark.parametrize("prefix", ["12:00:01,5 INFO a", "[main] {x} a", '[1] "quoted" a'])
def test_text_before_the_json_is_a_field(prefix):
    lines = [f'{prefix} {{"ev": "{name}"}}' for name in ("Open", "Close", "Close")]
    binding = "fields = { node = \"split(prefix, ' ')[-1]\" }"
    assert validate(lines[:2], binding).verdict == "accept"
    assert validate(lines, binding).place == "log:3"
    assert "field prefix" in [entry.title for entry in validate(lines[:1]).not_checked]


@pytest.mark.parametrize(
    "line", ['I {"ev": "Close", "no{"ev": "Sell"}', 'se", "n": {"ev": "Sell"}']
)
def test_a_broken_line_is_no_prefix(line):
    with pytest.raises(UsageError, match="log:2: not JSON"):
        validate([OPEN, line, OPEN])


@pytest.mark.parametrize("start", [0, 1, 5])
def test_lines_are_sorted_by_their_clocks(start):
    lines = [x | {"vc": {x["node"]: x["sold"] - 1 + start}} for x in list_sales(3)]
    Random(start).shuffle(lines)
    assert validate(lines, "order = { shuffled = true }").verdict == "accept"
    assert validate([*lines, lines[0]], "order = { shuffled = true }").verdict == "reject"
    bare = [SELL | {"vc": {"a": start + n}} for n in (2, 1)]
    assert "shuffled = true" in "".join(validate(bare).diagnosis.reasons)


def test_a_rejection_names_a_later_line_that_is_out_of_order():
    lines = [CLOSE | {"vc": {"a": 2}}, OPEN | {"vc": {"a": 1}}]
    assert "log:2 may be the cause" in validate(lines).diagnosis.reasons[-1]
    lines = [CLOSE | {"vc": {"a": 1}}, OPEN | {"vc": {"a": 2}}]
    assert "may be the cause" not in "".join(validate(lines).diagnosis.reasons)


@pytest.mark.parametrize(("field", "subjects"), [("vc", []), ("vclock", ["vc"])])
def test_an_order_by_clocks_that_no_line_has_is_listed(field, subjects):
    result = validate([OPEN | {field: {"a": 1}}], "order = { shuffled = true }")
    assert [x.subject for x in result.not_checked if x.kind == "clock"] == subjects


def test_a_wrong_set_of_nodes_is_shown_as_the_entry_of_its_node():
    Path("Shop.tla").write_text(
        "---- MODULE Shop ----\nCONSTANT Till\nVARIABLE met\nInit == met = [t \\in Till |-> {}]\n"
        "Open(t) == met' = [met EXCEPT ![t] = {t}]\nNext == \\E t \\in Till : Open(t)\n===="
    )
    Path("Shop.cfg").write_text("CONSTANT Till = {a, b} INIT Init NEXT Next")
    assert "`met[node]`" in validate([OPEN | {"met": {"b": {}}}]).diagnosis.reasons[0]
