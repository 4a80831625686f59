"""Long logs that leave something open get a verdict, or at least a suspect."""

import json
from pathlib import Path

import pytest

import spectrace
from spectrace.core.interface.runtime import TimeLimitExceeded

from .searches import solving_first, without_solver

SPEC = """protocol hotel
sort Guest
var room: map Guest -> 0..9 = {g: 0 for g in Guest}
action Arrive(g: Guest, r: 1..9)
    require room[g] == 0
    room[g] := r
action Leave(g: Guest)
    require room[g] > 0
    room[g] := 0
"""
MODULE = r"""---- MODULE Hotel ----
EXTENDS Naturals
CONSTANT Guest
VARIABLE room
Init == room = [g \in Guest |-> 0]
Arrive(g, r) == room[g] = 0 /\ room' = [room EXCEPT ![g] = r]
Leave(g) == room[g] > 0 /\ room' = [room EXCEPT ![g] = 0]
Next == \E g \in Guest : Leave(g) \/ \E r \in 1..9 : Arrive(g, r)
====
"""
BINDING = """sizes.Guest = { from = "g" }
names.g = "Guest = g"
before."room[g]" = "was"
event = [
    { when = "ev == 'in'", do = "Arrive(r = r)" },
    { when = "ev == 'out'", do = "Leave" },
    { when = "ev == 'timeout'", do = "Arrive(r = r)?" },
]
"""
BOTH = pytest.mark.parametrize("name", ["hotel.spec", "Hotel.tla"])
ARRIVALS = [{"ev": "in", "g": f"g{n}"} for n in range(30)]
LEAVES = {"ev": "out", "g": "g0"}
NO_ROOMS = 'not_checked = ["comparison room[g] = was"]\n'  # for logs without that field
SILENT = 'silent = [{ do = "Leave", args.g = "missing" }]'


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def validate(lines, name="hotel.spec", keys="", spec=SPEC, **options):
    Path(name).write_text(MODULE if name == "Hotel.tla" else spec)
    Path("Hotel.cfg").write_text("CONSTANT Guest = {a} INIT Init NEXT Next")
    Path("binding.toml").write_text(BINDING + keys)
    if lines:
        Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate(name, "log", **options)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("more", "last", "reason"),
    [
        ("", LEAVES, "`room[g] > 0` is false"),
        (
            "invariant Low: forall g: Guest. room[g] < 9",
            {"ev": "in", "g": "g0", "r": 9},
            "the invariant Low",
        ),
    ],
)
def test_open_choices_do_not_multiply(more, last, reason):
    result = validate([*ARRIVALS, LEAVES, last], spec=SPEC + more)
    assert result.place == "log:32" and reason in result.diagnosis.reasons[0]
    assert result.result.is_solved


@pytest.mark.verdict
def test_a_solved_log_is_audited_and_accounted_for():
    lines = [*ARRIVALS[:5], LEAVES | {"was": 7}]
    with solving_first():
        result = validate(lines, explain=True)
    assert result.result.is_solved and result.audit.complete
    assert result.explanation.labels[0].startswith("Arrive(g0, 7)")
    assert [x.subject for x in result.not_checked if not x.is_excused][:1] == ["Arrive.r"]


@pytest.mark.parametrize("is_wrong", [False, True])
def test_a_billion_initial_states_are_not_listed(is_wrong):
    spec = SPEC.replace("    require room[g] == 0", "    require g in booked\n    booked -= {g}")
    spec += "var booked: set[Guest] in subsets(Guest)\n"
    result = validate(ARRIVALS + ARRIVALS[:is_wrong], keys=NO_ROOMS, spec=spec)
    assert (result.verdict, result.place) == [("accept", None), ("reject", "log:31")][is_wrong]


@pytest.mark.slow
@BOTH
@pytest.mark.parametrize("stop", [KeyboardInterrupt, TimeLimitExceeded])
def test_the_furthest_line_is_a_suspect(name, stop):
    def stop_at_suspect(text):
        if text.startswith("suspect: log:32"):
            raise stop

    with without_solver():
        result = validate(
            [*ARRIVALS, LEAVES, LEAVES], name, progress=stop_at_suspect, time_limit=999
        )
    assert result.verdict == "inconclusive" and not result.gaps and result.place is None
    assert result.data()["suspect"]["place"] == "log:32" and "`room[g] > 0` is false" in str(result)


@BOTH
def test_a_line_without_a_rule_is_reported_at_once(name):
    with without_solver(), pytest.raises(spectrace.UsageError, match="log:31: no "):
        validate([*ARRIVALS, {"ev": "ping"}], name)


@BOTH
def test_silent_steps_wait_until_they_are_noticed(name):
    lines = [*(line | {"r": 1} for line in ARRIVALS), LEAVES, LEAVES]
    result = validate(lines, name, SILENT)
    assert result.place == "log:32" and result.data()["most_explanations"] <= 2
    assert not result.result.is_solved


@BOTH
@pytest.mark.parametrize(("when", "verdict"), [("g == 'g1'", "accept"), ("false", "reject")])
def test_a_silent_step_may_be_allowed_only_before_another_line(name, when, verdict):
    lines = [line | {"r": 1} for line in [*ARRIVALS[:2], ARRIVALS[0]]]
    silent = SILENT.replace("}", f', when = "{when}" }}')
    assert validate(lines, name, NO_ROOMS + silent).verdict == verdict


@BOTH
def test_a_timeout_before_its_retry_needs_no_declaration(name):
    lines = [{"ev": ev, "g": "a", "r": 1} for ev in ("timeout", "in")]
    lost = [lines[0], {"ev": "timeout", "g": "a", "r": 10, "was": 0}]
    for log, is_intended in ((lines, True), (lines[::-1], False), (lost, False)):
        entries = [x for x in validate(log, name).not_checked if "never taken" in x.reason]
        assert [x.is_excused for x in entries] == [is_intended]


@pytest.mark.parametrize(
    ("fraction", "more", "keys", "verdict"),
    [
        ("1", "", "", "accept"),
        ("100000001", "", "", "reject"),
        ("1", "", 'order.by = "file"', "reject"),
        ("1", 'give.ts = "7"', "", "reject"),
        (
            "1",
            """pair = [{send="ev=='out'", receive="ev=='in'", sent="g", received="g"}]""",
            "",
            "reject",
        ),
    ],
)
def test_equal_times_in_different_logs_allow_either_order(fraction, more, keys, verdict):
    rules = "line = '(?P<time>.+) (?P<what>.+)'\n"
    rules += """event = [{ match.what = '.', give = { ev = "what", g = "'a'" } }]\n"""
    Path("rules.toml").write_text(rules + more)
    Path("door.log").write_text("2030-01-02T03:04:05.1Z out\n")
    Path("desk.log").write_text(f"2030-01-02T03:04:05.{fraction}Z in\n")
    spectrace.extract("rules.toml", ["door.log", "desk.log"], output="log")
    for per in (None, "Guest"):
        assert validate([], keys=NO_ROOMS + keys, per=per).verdict == verdict


def test_a_lemma_that_is_false_for_one_step_rejects_its_line():
    spec = SPEC + "lemma Low: forall g: Guest, n: 9..999. room[g] != n\n"
    lines = [ARRIVALS[0] | {"r": 1}, LEAVES] * 300
    lines[550] = ARRIVALS[0] | {"r": 9}
    assert validate(lines, spec=spec, audit=False).place == "log:551"


def test_a_lemma_that_fails_in_one_explanation_leaves_the_others():
    spec = SPEC + "lemma High: forall g: Guest. room[g] in {0, 5}\n"
    result = validate([ARRIVALS[0], LEAVES], spec=spec, explain=True)
    assert result.explanation.labels[0].startswith("Arrive(g0, 5)")


def test_a_misspelt_field_is_not_left_to_the_solver():
    keys = 'fields.r = "nubmer"'
    with pytest.raises(spectrace.UsageError) as raised:
        validate([ARRIVALS[0] | {"number": 1}], keys=keys, spec=SPEC.replace("..9", "..9999"))
    assert "the log has `number`" in raised.value.hint


def test_a_wrong_guess_does_not_end_in_an_error_about_a_needless_step():
    spec = SPEC + "action Ring(n: 0..999999999)\n    require n > 0\n"
    lines = [*ARRIVALS[:3], LEAVES | {"was": 7}]
    assert validate(lines, keys='silent = [{ do = "Ring" }]', spec=spec).verdict == "accept"


def test_an_ignored_message_orders_lines_with_equal_times():
    Path("rules.toml").write_text(
        "line = '(?P<time>.+) (?P<what>.+)'\n"
        """event = [{ match.what = '.', give = { ev = "what", g = "'a'" } }]\n"""
        """pair = [{ send = "ev=='call'", receive = "ev=='hear'", sent = "g", received = "g" }]"""
    )
    for name, words in {"door.log": ["out", "call"], "desk.log": ["hear", "in"]}.items():
        Path(name).write_text("".join(f"2030-01-02T03:04:05Z {word}\n" for word in words))
    spectrace.extract("rules.toml", ["desk.log", "door.log"], output="log")
    assert validate([], keys='ignore = ["has(mid)"]').verdict == "reject"


@pytest.mark.verdict
def test_a_false_lemma_counts_before_a_later_error_and_in_the_advice():
    spec = SPEC + "lemma Empty: forall g: Guest. room[g] == 0\n"
    assert validate([ARRIVALS[0], {"ev": "ping"}], spec=spec).place == "log:1"
    assert validate([LEAVES], spec=spec).diagnosis.remedies == []


@pytest.mark.slow
def test_a_line_that_is_wrong_in_every_state_ends_the_repairs():
    with without_solver():
        lines = [{"ev": "in", "g": f"Guest{n}"} for n in range(1, 6)]
        result = validate(lines, sizes={"Guest": 4})
    assert result.place == "log:5"
