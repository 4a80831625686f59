"""What a proof reports is about the spec: not its lemma file, other sizes or a dropped bound."""

import pytest

import spectrace
from spectrace.core.base.errors import AuditError, SpecErrors, UnsupportedError

BEACONS = """protocol beacons
sort Tower
network {network}
message Light(power: 1..1)
process Tower
    var is_lit: bool = false
    action Kindle
        require not is_lit
        is_lit := true
        send Light(1)
    on Light(_)
        require false
{rest}
terminal: true
instance two: Tower = 2
"""
COUNTS = [
    "invariant Few: in_flight <= 1",
    "invariant Few: len(sent Light) <= 1",
    "invariant Few: sum(m.power for m in copies(sent Light)) <= 1",
    "def lights() = sum(1 for m in copies(sent Light))\nstep Few: lights()' <= 1",
]


def write_beacons(folder, rest, network="set"):
    path = folder / "beacons.spec"
    path.write_text(BEACONS.format(rest=rest, network=network))
    lemma = "lemma Seen: forall t: Tower. is_lit[t] implies sent Light(1) from t\n"
    path.with_suffix(".lemmas").write_text(lemma)
    return path


@pytest.mark.parametrize("count", COUNTS)
def test_a_lemma_file_cannot_change_a_count(tmp_path, count):
    with pytest.raises(SpecErrors, match="cannot ask who sent `Light`"):
        spectrace.prove(write_beacons(tmp_path, count), unbounded=False)


@pytest.mark.parametrize(
    ("rest", "network"),
    [("# in_flight is 1", "set"), ("invariant Any: in_flight >= 0", "bag")],
)
def test_senders_are_allowed_where_they_change_nothing(tmp_path, rest, network):
    path = write_beacons(tmp_path, rest, network)
    assert spectrace.check(path.with_suffix(".lemmas"), engine="python").verdict == "holds"


@pytest.mark.slow
@pytest.mark.parametrize("count", COUNTS[2:])
def test_a_violation_is_replayed_without_the_lemma_file(tmp_path, count, monkeypatch):
    assert (
        spectrace.prove(write_beacons(tmp_path, count, "bag"), unbounded=False).verdict
        == "violated"
    )
    guard = "spectrace.core.spec.language.composition.lemma_file.check_messages"
    monkeypatch.setattr(guard, lambda *_: None)
    with pytest.raises(AuditError, match="without the lemma file"):
        spectrace.prove(write_beacons(tmp_path, count + "  # unguarded"), unbounded=False)


@pytest.mark.slow
def test_a_network_that_only_the_lemma_file_fills_is_no_spec_fault(tmp_path):
    with pytest.raises(UnsupportedError, match="only because the lemma file"):
        spectrace.prove(write_beacons(tmp_path, "", "set capacity 1"), unbounded=False)


def test_senders_are_refused_if_they_leave_less_room_for_forgeries(tmp_path):
    path = write_beacons(tmp_path, "", "set capacity 1")
    with pytest.raises(spectrace.UsageError, match="fewer forged messages"):
        spectrace.prove(path, faults="byzantine(Tower) <= 1", unbounded=False)


BALLOT = """protocol ballot
sort Member
param enough: int = len(Member) // 2 + 1
var backs: map Member -> Member? = {m: none for m in Member}
var tally: map Member -> set[Member] = {m: {} for m in Member}
var chairs: set[Member] = {}
action Back(m: Member, c: Member)
    require backs[m] == none
    backs[m] := c
    tally[c] += {m}
action Declare(c: Member)
    require len(tally[c]) >= enough
    chairs += {c}
invariant OneChair: forall a, b in chairs. a == b
instance three: Member = 3
"""


@pytest.mark.slow
def test_the_search_for_lemmas_keeps_an_assumed_threshold():
    result = spectrace.prove(BALLOT, unbounded=True, find_lemmas=True, deadlock=False)
    assert result.verdict == "holds"


RACE = """protocol race
var hare: 0..6 = 0
var snail: 0..6 = 0
var is_over: bool = false
action Hop
    require hare < 6 {guard}
    hare += 1
action Creep
    require snail < 6
    snail += 1
action Finish
    require hare >= 4
    is_over := true
invariant Close: is_over implies snail >= {least}
instance near:
    bound {bound}
"""


@pytest.mark.slow
@pytest.mark.parametrize("find_lemmas", [False, True])
@pytest.mark.parametrize("bound", ["hare <= snail + 2", "hare' <= snail + 2"])
def test_a_claim_that_needs_the_bound_blames_only_that(bound, find_lemmas):
    text = RACE.format(guard="", least=2, bound=bound)
    result = spectrace.prove(text, unbounded=True, find_lemmas=find_lemmas)
    assert result.verdict in ("unknown", "not_inductive")
    assert "Close fails only outside the bound" in str(result)
    assert not any(word in str(result) for word in ("encoding", "likely cause", "is missing"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("least", "verdict"), [(0, "holds"), (2, "not_inductive"), (3, "violated")]
)
def test_a_bound_that_is_not_assumed_is_named(least, verdict):
    text = RACE.format(guard="and hare < snail + 2", least=least, bound="hare <= snail + 2")
    result = spectrace.prove(text, unbounded=True)
    assert result.verdict == verdict
    assert "not assuming the bound hare <= snail + 2" in str(result)


STAIRS = """protocol stairs
param top: int
var height: int = 0
var lamps: set[1..12] = {}
action Climb
    require height < top
    height += 1
action Light(n: 1..12)
    lamps += {n}
invariant Low: height < 40
instance tall: top = 50
"""


@pytest.mark.slow
@pytest.mark.parametrize("options", [{}, {"unbounded": True}, {"find_lemmas": True}])
def test_walks_find_a_violation_that_is_too_deep_for_the_search(options):
    result = spectrace.prove(STAIRS, max_states=100, **{"unbounded": False} | options)
    assert (result.verdict, len(result.trace)) == ("violated", 40)
    assert result.data()["verdict"] == "violated" and "height: 39 → 40" in str(result.verbose())


@pytest.mark.slow
def test_a_violation_in_a_sample_beyond_the_budget_is_shown():
    text = (
        "protocol lives\nsingle process Cat\n    durable deaths: int = 0\n"
        "    on restart\n        deaths += 1\ninvariant Alive: deaths < 5\nterminal: true\n"
        "instance one: fault crash(Cat) <= 1\n"
    )
    result = spectrace.prove(text, unbounded=True, find_lemmas=True)
    assert result.verdict != "violated"
    assert "deaths: 0 → 1" in str(result) and "add a lemma or" not in str(result)
