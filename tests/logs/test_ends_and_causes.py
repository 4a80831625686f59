"""What a report says about the end of a log, and about the cause of a rejection."""

from unittest.mock import Mock

import pytest

import spectrace
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.validation import account

from .walks import write

SPEC = """protocol post
sort Parcel
enum Place = shop, depot, van, home
var at: map Parcel -> Place = {p: shop for p in Parcel}
def arrived(p: Parcel) = at[p] == home
action Post(p: Parcel)
    require at[p] == shop
    at[p] := depot
action Load(p: Parcel)
    require at[p] == depot
    at[p] := van
action Drop(p: Parcel)
    require at[p] == van
    at[p] := home
terminal: forall p: Parcel. at[p] in {shop, home}
liveness Delivered: forall p: Parcel. at[p] == depot leads_to at[p] == home
"""
RULES = """
[sizes]
Parcel = { from = "p" }
[names]
p = "Parcel = p"
""" + "".join(f'[[event]]\nwhen = "ev == \'{x}\'"\ndo = "{x}"\n' for x in ("Post", "Load", "Drop"))
ALL_HOME = 'at_end = ["forall p: Parcel. arrived(p)"]\n'


def deliver(*parcels):
    return [f"{action} {p}" for p in parcels for action in ("Post", "Load", "Drop")]


MANY = deliver(*(f"p{n}" for n in range(250)))  # more than a trail keeps


@pytest.fixture
def validate(tmp_path):
    def run(lines, top="", bottom="", spec=SPEC, **options):
        (tmp_path / "post.spec").write_text(spec)
        rows = [dict(zip(["ev", "p"], line.split(), strict=True)) for line in lines]
        binding = parse_binding(top + RULES + bottom)
        log = write(tmp_path / "log", rows)
        return spectrace.validate(tmp_path / "post.spec", log, binding, strict=True, **options)

    return run


@pytest.mark.parametrize("rest", [deliver("c"), MANY], ids=["short", "long"])
def test_a_pass_names_what_is_unfinished(validate, rest):
    found = validate(["Post a", "Post b", "Load b", *rest])
    assert found.exit == 0
    assert found.data()["unfinished"] == [
        {"name": "terminal", "ids": ["a", "b"]},
        {"name": "Delivered", "ids": ["a", "b"]},  # b has left the depot long ago
    ]
    assert "a, b have not finished; Delivered is still pending for a, b" in str(found)


def test_a_finished_log_has_nothing_unfinished(validate):
    assert validate(deliver("a", "b")).data()["unfinished"] == []


def test_unfinished_keys(validate):
    found = validate(["Post a", *deliver("b")], per="Parcel")
    assert [x[:2] for x in found.unfinished] == [("terminal", ["a"]), ("Delivered", ["a"])]


@pytest.mark.parametrize("per", [None, "Parcel"])
def test_at_end_rejects_a_lost_id(validate, per):
    assert validate(deliver("a", "b"), ALL_HOME, per=per).exit == 0
    found = validate(["Post a", *deliver("b")], ALL_HOME, per=per)
    assert found.exit == 14 and found.place.endswith(":4")
    assert found.data()["events"] == found.data()["explained"] == 4
    assert found.diagnosis.reasons == [
        "at the end `forall p: Parcel. arrived(p)` is false: p = a, at[p] = depot"
    ]
    assert [x.split("  ")[1] for x in found.diagnosis.before] == ["Post(p = a)"]


def test_silent_steps_may_come_before_the_end(validate):
    def judge(rule):
        return validate(["Post a", "Load a"], ALL_HOME, f"[[silent]]\n{rule}").verdict

    assert judge('do = "Drop(p = missing)"') == "accept"
    assert judge('do = "Drop(p = missing)"\nwhen = "ev != \'Post\'"') == "reject"
    assert judge('do = "Drop(p = p)"') == judge('do = "Drop"') == "reject"


def test_an_end_that_was_not_reached_is_a_gap(validate):
    found = validate(deliver("a"), ALL_HOME)
    found.result.rules.end.seen = 0
    entries = account._list_rules(found.result, Mock(find=lambda *_: []))
    assert [entry.weight for entry in entries] == ["gap"]


def test_at_end_cannot_read_a_line(validate):
    with pytest.raises(spectrace.UsageError, match="unknown name `p`"):
        validate(deliver("a"), 'at_end = ["arrived(p)"]')


def test_at_end_in_tla(tmp_path):
    (tmp_path / "Door.tla").write_text(
        "---- MODULE Door ----\nVARIABLE open\nInit == open = FALSE\n"
        "Flip == open' = ~open\nNext == Flip\n====\n"
    )
    (tmp_path / "Door.cfg").write_text("INIT Init NEXT Next")
    binding = parse_binding('at_end = ["~open"]')
    for flips, exit_code in [(2, 0), (3, 14)]:
        log = write(tmp_path / "log", [{"ev": "Flip"}] * flips)
        found = spectrace.validate(tmp_path / "Door.tla", log, binding, strict=True)
        assert found.exit == exit_code, found
    assert "at the end `~open` is false" in str(found)


def test_the_context_has_old_lines_that_wrote_what_the_guard_reads(validate):
    found = validate(["Post a", "Load a", *MANY, "Load a"])
    lines = [x.rpartition(":")[2] for x in found.diagnosis.before]
    assert lines == ["1  Post(p = a)", "2  Load(p = a)"]


def test_an_invariant_is_explained_with_values(validate):
    spec = SPEC + "invariant Room: len({p for p in Parcel if at[p] == van}) < 2\n"
    found = validate(["Post a", "Post b", "Load a", "Load b"], spec=spec)
    assert found.diagnosis.reasons[1].endswith("if at[p] == van}) = 2")


def test_open_fields_of_a_handler_are_listed(tmp_path):
    (tmp_path / "bell.spec").write_text(
        "protocol bell\nnetwork bag\nmessage Ring(door: 1..2, times: 1..3)\n"
        "single process Guest\n    action Press\n        send Ring(1, 2)\n"
        "single process Host\n    var heard: int = 0\n    on Ring(d, n)\n        heard += n\n"
    )
    log = write(tmp_path / "log", [{"door": 1}])

    def list_open(arguments):
        binding = parse_binding(f'[[event]]\ndo = "Press; on Ring({arguments})"')
        found = spectrace.validate(tmp_path / "bell.spec", log, binding)
        return [x.subject for x in found.not_checked if not x.is_excused]

    assert list_open("d = door") == ["on Ring.times"]
    assert list_open("d = door, n = missing") == []
