"""A log passes `--strict` only by what was compared: each value, step, clock and text line."""

import json
import random
import re
from itertools import combinations
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import UsageError
from spectrace.logs.api.validation_results import Unfinished

from .searches import without_solver

MODULE = r"""---- MODULE Desk ----
EXTENDS Naturals
CONSTANT Clerk
VARIABLES cash, met
Init == cash = 0 /\ met = [c \in Clerk |-> {}]
Pay(c, sum) == cash' = cash + sum /\ UNCHANGED met
Bank(c) == cash > 50 /\ cash' = 0 /\ UNCHANGED met
Meet(c, d) == met' = [met EXCEPT ![c] = @ \cup {d}] /\ UNCHANGED cash
Rest(c) == met' = [met EXCEPT ![c] = {}] /\ UNCHANGED cash
Next == \E c \in Clerk : \/ Bank(c) \/ Rest(c)
                         \/ \E d \in Clerk : Meet(c, d)
                         \/ \E sum \in 0..99 : Pay(c, sum)
====
"""
SPEC = """protocol desk
sort Clerk
var cash: 0..9999 = 0
action Pay(c: Clerk, sum: 0..99)
    cash += sum
action Bank(c: Clerk)
    require cash > 50
    cash := 0
"""
SIZES = 'sizes.Clerk = ["x", "y"]\n'
both_languages = pytest.mark.parametrize("spec", ["Desk.tla", "desk.spec"])


@pytest.fixture(autouse=True)
def desk(cli, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("Desk.tla").write_text(MODULE)
    Path("Desk.cfg").write_text("CONSTANT Clerk = {x, y} INIT Init NEXT Next")
    Path("desk.spec").write_text(SPEC)


def validate(lines, binding="", spec="Desk.tla", **options):
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    Path("b.toml").write_text(SIZES + binding)
    return spectrace.validate(spec, "log", "b.toml", strict=True, **options)


def list_open(result):
    return [entry.title for entry in result.not_checked if not entry.is_excused]


def rest(node, **fields):
    return {"ev": "Rest", "node": node, **fields}


# An expression, and the positions of the coins whose worth it reads.
SELECTIONS = {
    "coins[0].worth": lambda coins, day: [0],
    "coins[-1].worth": lambda coins, day: [len(coins) - 1],
    "sum(c.worth for c in coins)": lambda coins, day: range(len(coins)),
    "sum(c.worth for c in coins[1:])": lambda coins, day: range(1, len(coins)),
    "sum(c.worth for c in coins) if day > 3 else 0": lambda coins, day: range(
        len(coins) * (day > 3)
    ),
    "sum(c.worth for c in coins if c.metal == 'tin')": lambda coins, day: [
        n for n, coin in enumerate(coins) if coin["metal"] == "tin"
    ],
    "get({c.metal: c.worth for c in coins}.tin, 0)": lambda coins, day: [
        n for n, coin in enumerate(coins) if coin["metal"] == "tin"
    ][-1:],
}


@pytest.mark.verdict
@both_languages
@pytest.mark.parametrize("expression", SELECTIONS)
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.long) for n in range(1, 9))]
)
def test_each_value_of_a_list_is_counted_as_read_or_unread(spec, expression, seed):
    rng = random.Random(f"{spec} {expression} {seed}")
    lines = []
    for _ in range(25):
        metals = rng.choices(["tin", "lead"], k=rng.randint(1, 8))
        coins = [{"metal": metal, "worth": rng.randint(1, 9)} for metal in metals]
        lines.append({"day": rng.randrange(7), "coins": coins})
    result = validate(lines, f"""[[event]]\ndo = "Pay(c = 'x', sum = {expression})\"""", spec)

    coins = sum(len(line["coins"]) for line in lines)
    read = sum(len(SELECTIONS[expression](**line)) for line in lines)
    judged = [x for x in result.result.survey.judged if x.path == "coins[].worth"]
    assert sum(x.occurrences for x in judged if x.is_read) == read
    assert result.data()["totals"]["values"] == len(lines) + 2 * coins
    assert ("field coins[].worth" in list_open(result)) == (read < coins)


@pytest.mark.parametrize(
    ("expression", "first", "second", "unread"),
    [
        ("due[who]", {"x": 1}, {"x": 7, "y": 1}, "due.x"),
        ("get(due.net, due.gross)", {"gross": 1}, {"net": 1, "gross": 7}, "due.gross"),
        (
            "sum(d.n for d in due if d.age > 3)",
            [{"n": 1, "age": 5}],
            [{"n": 7, "age": 2}],
            "due[].n",
        ),
        (
            "sum(d.n for d in due if d.to != who)",
            [{"n": 1, "to": "y"}],
            [{"n": 7, "to": "y"}],
            "due[].n",
        ),
    ],
)
def test_a_part_that_only_a_later_line_skips_is_listed(expression, first, second, unread):
    lines = [{"who": "x", "due": first}, {"who": "y", "due": second}]
    binding = f'[[event]]\ndo = "Pay(c = who, sum = {expression})"'
    assert list_open(validate(lines, binding)) == [f"field {unread}"]


def test_a_list_is_declared_and_offered_for_one_rule():
    binding = """
event = [{ when = "pays", do = "Pay(c = 'x', sum = sum(due))" }, { do = "Rest(c = 'x')" }]"""
    lines = [{"pays": due == [1], "due": due} for due in ([1], [2], [])]
    offered = str(validate(lines, binding)).partition("declare in the binding:")[2]
    assert '["field due[] of Rest", "field due of Rest"]' in offered
    for declared in (offered.splitlines()[1], 'not_checked = ["due of Rest"]'):
        assert validate(lines, declared + binding).exit == 0


def test_a_line_without_its_clock_is_no_gap():
    lines = [rest("x", vc={"x": 1}), rest("x"), rest("x", vc={"x": 3})]
    assert list_open(validate(lines)) == ["clock lines without vc"]
    assert "clock gaps of x" in list_open(validate([*lines, rest("x", vc={"x": 5})]))


def test_the_lines_that_are_kept_do_not_grow_with_the_log():
    lines = [rest("x", seen={f"id{n}": [n]}) for n in range(600)]
    result = validate([{"ev": "Note"}, *lines], """ignore = ["ev == 'Note'"]""")
    assert len(result.result.survey.samples) == 202
    assert "1,200 of 1,800 values compared; 1 of 601 lines dropped" in str(result)


def test_a_field_can_be_declared_for_one_rule():
    lines = [{"ev": "Pay", "node": "x", "sum": 60}, rest("x", sum=1)]
    declared = 'not_checked = ["sum of Rest"]'
    assert validate(lines, declared).exit == 0
    assert list_open(validate([*lines, rest("x", ev="Bank", sum=1)], declared)) == ["field sum"]


@both_languages
@pytest.mark.parametrize(
    ("declared", "code"), [("rule", 20), ("rule:*", 20), ("comparison:cash = till", 0)]
)
def test_a_comparison_that_was_never_made_needs_its_name(spec, declared, code):
    binding = f'not_checked = ["{declared}"]\nafter.cash = "till"\n'
    binding += 'event = [{ do = "Pay(c = who, sum = 1)" }]'
    assert validate([{"who": "x"}], binding, spec).exit == code


@both_languages
@pytest.mark.parametrize("step", ["Bank(c = who)?", "Bank(c = who)*", "Bank(c = who) if enabled"])
def test_an_optional_step_has_to_be_taken_once(spec, step):
    pay = '{ when = "has(n)", do = "Pay(c = who, sum = n)" }'
    binding = f'not_checked = ["rule"]\nevent = [{pay}, {{ do = "{step}" }}]'
    bank = {"who": "x"}
    assert list_open(validate([bank, bank], binding, spec)) == ["action Bank"]
    lines = [bank, bank | {"n": 60}, bank]
    result = validate(lines, binding, spec)
    assert (result.exit, result.not_checked[0].reason) == (0, "1 of 2 events took no step")
    assert validate([*lines, {"who": "stranger"}], binding, spec).exit in (14, 20)


@both_languages
@pytest.mark.parametrize(
    ("steps", "listed"),
    [
        ("Pay(sum = 0) | Bank", ["rule Bank of r"]),
        ("Pay(sum = 0) | Pay(sum = 1)", ["rule Pay of r"]),
        ("Pay(sum = 0) | Pay(sum = till)", ["rule Pay of r"]),  # the explanation takes only one
        (["Bank", "Pay(sum = 0)"], ["rule Bank of r"]),
        (["Bank", ""], ["action r"]),
    ],
)
def test_an_alternative_that_explains_no_line_is_listed(spec, steps, listed):
    binding = f'after.cash = "till"\nnames.c = "Clerk = who"\n[[event]]\nname = "r"\ndo = {steps!r}'
    result = validate([{"who": "x", "till": 0}], binding, spec)
    assert [entry.title for entry in result.not_checked] == listed
    assert list_open(result) == [title for title in listed if not title.startswith("rule ")]


@pytest.mark.parametrize(
    ("first", "second", "listed"),
    [
        ("has(n)", "has(n) and n > 5", ["event Bank"]),
        ("ev in ['in', 'out']", "ev == 'out'", ["event Bank"]),
        ("ev == 'out' and n > 5", "ev == 'out'", []),
    ],
)
def test_a_rule_that_an_earlier_one_shadows_needs_its_name(first, second, listed):
    binding = f"""not_checked = ["rule", "ev"]
event = [{{ when = "{first}", do = "Pay(c = 'x', sum = n)" }}, {{ when = "{second}", do = "Bank" }}]
"""
    assert list_open(validate([{"ev": "out", "n": 9}], binding)) == listed


@pytest.mark.parametrize(("last", "code"), [("WARN y rests", 20), ("WARN the till is open", 0)])
def test_an_event_at_another_level_is_listed(cli, last, code):
    Path("r.toml").write_text("[[event]]\nmatch.line = 'INFO (?P<who>.) rests'\ngive.node = 'who'")
    Path("text").write_text(f"INFO x rests\n{last}\n")
    assert cli("extract", "r.toml", "text", "--strict").code == code


def test_a_step_that_contradicts_its_line_was_not_taken():
    binding = 'after.cash = "till"\nevent = [{ do = "Rest(c = who); Pay(c = who, sum = 1)?" }]'
    (entry,) = validate([{"who": "x", "till": 0}], binding).not_checked
    assert entry.title == "rule Pay of Rest/Pay"


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("binding", ["", 'order.by = "clock"', "order.shuffled = true"])
def test_a_lost_line_is_listed_exactly_if_a_clock_names_it(binding):
    rng = random.Random(binding)
    clocks = {"x": {"x": 0, "y": 0}, "y": {"x": 0, "y": 0}}
    lines = []
    for node in rng.sample("xxxyyy", 6):
        if rng.random() < 0.6:
            clocks[node] = {name: clock[name] for name, clock in clocks.items()}
        clocks[node][node] += 1
        lines.append(rest(node, vc=dict(clocks[node])))
    for lost in lines:
        node = lost["node"]
        others = [line for line in lines if line is not lost]
        is_named = any(line["vc"][node] >= lost["vc"][node] for line in others)
        assert validate(others, binding).exit == (20 if is_named else 0), lost
    assert list_open(validate([*lines, rest("y")], binding)) == ["clock lines without vc"]


@pytest.mark.slow
def test_an_uncertainty_is_listed_exactly_if_it_orders_nothing():
    rng = random.Random(3)
    codes = set()
    for _ in range(10):
        times = sorted(rng.sample(range(12), 4))
        lines = [rest(node, ts=ts) for node, ts in zip(rng.sample("xxyy", 4), times)]
        pairs = [(a, b) for a, b in combinations(lines, 2) if a["node"] != b["node"]]
        code = validate(lines, 'order = { by = "time", uncertainty = 6 }').exit
        assert code == (0 if any(b["ts"] - a["ts"] > 6 for a, b in pairs) else 20), lines
        codes.add(code)
    assert codes == {0, 20}


@pytest.mark.parametrize("member", [{}, None])
def test_a_field_is_the_whole_variable_or_an_entry_in_all_lines(member):
    either = {"x": member, "y": member}
    meet = {"ev": "Meet", "node": "y", "d": "x"}
    entry = meet | {"met": {"x": member}}
    whole = meet | {"met": {"x": [], "y": ["x"]}}
    full_entry = meet | {"d": "y", "met": either}
    empty_whole = rest("y", met=either)
    assert validate([whole, empty_whole]).exit == 0
    result = validate([entry, full_entry])
    assert result.exit == 0 and "`met` is read as the entry" in str(result)
    assert validate([entry, empty_whole]).place == "log:2"
    assert validate([whole, full_entry]).place == "log:2"
    with pytest.raises(UsageError, match="log:1: `met` may be the whole variable or the entry"):
        validate([empty_whole])
    assert validate([empty_whole], 'after.met = "met"').exit == 0
    assert validate([empty_whole], 'names.me = "node"\nafter."met[me]" = "met"').exit == 14


@pytest.mark.parametrize(
    "line",
    [
        "DEBUG:desk:{'ev': 'Rest', 'node': 'x'}",
        '\x1b[1mdesk {"ev": "Rest", "node": "x"}\x1b[39m\x1b[0m\r',
        'desk {"ev": "Rest", "node": "x", "load": NaN}',
    ],
)
def test_a_prefix_may_precede_any_readable_line(line):
    Path("log").write_bytes(f"{line}\n{line}\n".encode())
    assert spectrace.validate("Desk.tla", "log").data()["explained"] == 2


@pytest.mark.parametrize(
    ("last", "subject"), [("y sleeps", "naps"), ("y naps\nz naps", "unreadable")]
)
def test_what_extract_leaves_out_reaches_validate(cli, last, subject):
    rules = """line = '(?P<who>[xy]) (?P<what>.*)'\ngive.node = "who"\n"""
    for word in ("rests", "naps"):
        rules += f"""[[event]]\nmatch.what = "{word}"\ngive.ev = "'Rest'"\n"""
    Path("r.toml").write_text(rules)
    Path("text").write_text(f"x rests\n{last}\n")
    Path("b.toml").write_text("""ignore = ["ev == 'meta'"]\nnot_checked = ["i", "at", "rule"]""")
    command = "extract", "r.toml", "text", "-o", "log"
    code = 20 if subject == "unreadable" else 0  # an unused rule has lost no line
    assert cli(*command).code == spectrace.validate("Desk.tla", "log", "b.toml").exit == code
    assert list_open(spectrace.validate("Desk.tla", "log", "b.toml")) == [f"event {subject}"]
    failed = cli(*command, "--strict")
    assert failed.code == 20

    Path("r.toml").write_text(failed.err.partition("declare in the rules:")[2] + rules)
    assert cli(*command, "--strict").code == 0
    assert spectrace.validate("Desk.tla", "log", "b.toml", strict=True).exit == 0


def test_the_json_has_the_documented_keys():
    root = Path(__file__).parents[2]
    page = (root / "docs/reference/logs.md").read_text(encoding="utf-8").partition("## JSON")[2]
    cells = re.findall(r"^\| (`.*?) \|", page, re.MULTILINE)
    common = set(re.findall(r"\w+", " ".join(cells)))
    record = root / "traces/two_phase_commit/accepted/run.ndjson.gz"
    unfinished = Unfinished("Desk", ["log"], "the time limit was reached", "", 1.0)
    for result in (
        validate([rest("x")]),
        spectrace.validate("two_phase_commit", record),
        unfinished,
    ):
        assert {"verdict"} < common <= result.data().keys() <= set(re.findall(r"`(\w+)`", page))


@both_languages
@pytest.mark.parametrize("counts", [(1, 0), (0, 1), (1, 2)])
def test_the_arguments_of_a_step_that_is_repeated_zero_times_are_unread(spec, counts):
    binding = '[[event]]\nwhen = "n >= 0"\ndo = "Pay{n}(c = who, sum = 1)"\n'
    result = validate([{"n": count, "who": "x"} for count in counts], binding, spec)
    assert result.verdict == "accept"
    assert ("field who" in list_open(result)) == (0 in counts)


@both_languages
@pytest.mark.parametrize(("n", "listed"), [(7, []), (6, ["field sums[]"])])
def test_items_beyond_the_number_of_rounds_are_unread(spec, n, listed):
    binding = """event = [{ do = "Pay{n}(c = 'x', sum = sums[i])" }]"""
    lines = [{"n": count, "sums": [1] * 7} for count in (7, n)]
    assert list_open(validate(lines, binding, spec)) == listed


@pytest.mark.parametrize(
    ("declared", "ignored", "listed"),
    [("rule", "bank", ["event Bank"]), ("rule Bank", "bank", []), ("rule", "note", [])],
)
def test_a_rule_whose_lines_are_all_ignored_needs_its_name(declared, ignored, listed):
    binding = f"""not_checked = ["{declared}"]
ignore = ["level == 'debug'"]
event = [{{ when = "ev == 'rest'", do = "Rest(c = 'x')" }}, {{ when = "ev == 'bank'", do = "Bank" }}]
"""
    lines = [{"ev": "rest", "level": "debug"}, {"ev": "rest"}, {"ev": ignored, "level": "debug"}]
    assert list_open(validate(lines, binding)) == listed
    assert list_open(validate(lines, binding.replace("== 'bank'", "!= 'rest'"))) == []


@pytest.mark.parametrize(
    ("first", "second", "is_listed"),
    [
        ({"x": 1}, {"y": 1}, True),
        ({"x": 1, "y": 0}, {"x": 0, "y": 1}, True),
        ({"x": 1}, {"x": 1, "y": 1}, False),
        ({"x": 0}, {"x": 0, "y": 0}, False),
    ],
)
def test_clocks_that_order_no_two_nodes_are_listed(first, second, is_listed):
    lines = [rest("x", vc=first), rest("y", vc=second)]
    assert list_open(validate(lines, 'order.by = "clock"')) == ["order clocks"] * is_listed
    assert list_open(validate(lines)) == []  # the order of the lines decides


def test_a_key_of_the_order_by_time_is_listed_in_another_order():
    binding = "order.loose = 'false'\n"
    assert list_open(validate([rest("x")], binding)) == ["configuration loose"]
    assert list_open(validate([rest("x", ts=1)], binding + 'order.by = "time"')) == []


@pytest.mark.verdict
@pytest.mark.parametrize(("second", "listed"), [(1, []), (2, ["comparison note"])])
def test_an_agreement_has_to_compare_two_lines(second, listed):
    lines = [rest("x", id=key, note="a") for key in (1, second)]
    assert list_open(validate(lines, 'agree = [{ of = "id", field = "note" }]')) == listed


def test_an_empty_log_among_several_is_listed():
    Path("x.log").write_text(json.dumps(rest("x", vc={"x": 1})) + "\n")
    Path("y.log").write_text("\n")
    assert list_open(spectrace.validate("Desk.tla", ["x.log", "y.log"])) == ["event y.log"]


@both_languages
def test_the_arguments_of_a_step_with_a_negative_count_are_unread(spec):
    binding = 'event = [{ do = "Pay{n}(c = who, sum = 1)" }]'
    result = validate([{"n": 1, "who": "x"}, {"n": -1, "who": "x"}], binding, spec)
    assert list_open(result) == ["field who"]


@pytest.mark.mostly_slow(every=3)
@both_languages
@pytest.mark.parametrize("steps", ["Pay{n}(c = 'x')", "Pay(c = 'x')*"])
@without_solver()
def test_the_limit_of_states_holds_within_a_line(spec, steps):
    binding = f'states = 3\nrepeat = 9\nevent = [{{ do = "{steps}" }}]\nafter.cash = "cash"'
    result = validate([{"n": 4, "cash": 390}], binding, spec)
    assert result.verdict == "inconclusive"
    assert "the rounds of one line lead to more than 3 states" in result.data()["why"]


@both_languages
@pytest.mark.parametrize(
    "expression", ["sum(a * b for a, b in zip(counts, worths))", "sum(worths[:len(counts)])"]
)
@pytest.mark.parametrize(("n", "listed"), [(7, False), (6, True)])
def test_items_that_are_cut_off_are_unread(spec, expression, n, listed):
    binding = f"""event = [{{ do = "Pay(c = 'x', sum = {expression})" }}]"""
    lines = [{"counts": [1] * count, "worths": [2] * 7} for count in (7, n)]
    assert ("field worths[]" in list_open(validate(lines, binding, spec))) == listed


@both_languages
@pytest.mark.parametrize(("more", "listed"), [({}, []), ({"fee": 1}, ["field body.fee"])])
def test_the_parts_of_json_in_a_text_are_counted(spec, more, listed):
    binding = """ignore = ["json(body).level == 'debug'"]
event = [{ do = "Pay(c = 'x', sum = json(body).sum)" }]"""
    bodies = [{"level": "info", "sum": 2}, {"level": "info", "sum": 3, **more}]
    result = validate([{"body": json.dumps(body)} for body in bodies], binding, spec)
    assert list_open(result) == listed
    assert result.data()["totals"] == {"values": 4 + len(more), "compared": 4, "dropped": 0}


@both_languages
@pytest.mark.parametrize(("second", "listed"), [(5, []), (6, ["field initial cash"])])
def test_an_initial_value_that_is_replaced_is_listed(spec, second, listed):
    binding = """event = [
  { when = "has(start)", set = { cash = "start" } },
  { do = "Pay(c = 'x', sum = sum)" },
]"""
    lines = [{"start": 5}, {"start": second}, {"sum": 1}]
    assert list_open(validate(lines, binding, spec)) == listed


@both_languages
def test_a_logged_set_with_an_element_twice_is_listed(spec):
    meet = "action Meet(c: Clerk, d: Clerk)\n    met[c] += {d}\n"
    Path("desk.spec").write_text(
        SPEC + "var met: map Clerk -> set[Clerk] = {c: {} for c in Clerk}\n" + meet
    )
    binding = """event = [{ do = "Meet(c = 'x', d = 'y')" }]\nafter.met = "{'x': met, 'y': []}" """
    assert list_open(validate([{"met": ["y", "y"]}], binding, spec)) == ["field duplicates"]
    assert list_open(validate([{"met": ["y"]}], binding, spec)) == []


@pytest.mark.parametrize("per", ["", 'per = "Clerk"\n'])
@pytest.mark.parametrize(("ev", "listed"), [("Pay", []), ("noise", ["event y.log"])])
def test_a_wholly_ignored_log_among_several_is_listed(per, ev, listed):
    Path("tills.spec").write_text(
        "protocol tills\nsort Clerk\nvar paid: map Clerk -> bool = {c: false for c in Clerk}\n"
        "action Pay(c: Clerk)\n    paid[c] := true\n"
    )
    binding = """ignore = ["ev == 'noise'"]\norder.by = "file"
event = [{ when = "ev == 'Pay'", do = "Pay(c = who)" }]"""
    Path("b.toml").write_text((per or SIZES) + binding)
    Path("x.log").write_text('{"ev": "noise"}\n{"ev": "Pay", "who": "x"}\n')
    Path("y.log").write_text(json.dumps({"ev": ev, "who": "y"}) + "\n")
    assert list_open(spectrace.validate("tills.spec", ["x.log", "y.log"], "b.toml")) == listed
