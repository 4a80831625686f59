"""Logs that leave out arguments, fields or whole nodes, or give more than their steps use."""

import json
from pathlib import Path
from random import Random

import pytest
from judgements import judgement

import spectrace

SPEC = """protocol club
sort Guest
param most: int = 3
param half: int = len(Guest)
quorum Many of Guest
var inside: set[Guest] = {}
var paid: map Guest -> 0..most = {g: 0 for g in Guest}
action Enter(g: Guest)
    inside += {g}
action Pay(g: Guest)
    if g in inside
        choose fee in 0..most
        paid[g] := fee
action Tip(g: Guest, fee: 0..most)
    paid[g] += fee
action Close
    require GUARD
instance four: Guest = 4
"""
MODULE = r"""---- MODULE Club ----
EXTENDS Naturals, FiniteSets
CONSTANTS Guest, most
VARIABLES inside, paid
Init == inside = {} /\ paid = [g \in Guest |-> 0]
Enter(g) == inside' = inside \cup {g} /\ UNCHANGED paid
Tip(g, fee) == paid' = [paid EXCEPT ![g] = @ + fee] /\ UNCHANGED inside
Close == (GUARD) /\ UNCHANGED <<inside, paid>>
Next == Close \/ \E g \in Guest : Enter(g) \/ \E fee \in 0..most : Tip(g, fee)
====
"""
BOTH = pytest.mark.parametrize("spec", ["club.spec", "Club.tla"])
NAMED = 'sizes.Guest = { from = "g" }\nnames.g = "Guest = g"\n'


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def validate(spec, lines, head=NAMED, guard="1 < 2", **plans):
    Path(spec).write_text((MODULE if spec == "Club.tla" else SPEC).replace("GUARD", guard))
    Path("Club.cfg").write_text("CONSTANTS Guest = {a, b, c, d} most = 3 INIT Init NEXT Next")
    rules = [f'[[event]]\nwhen = "ev == {ev!r}"\ndo = "{plan}"\n' for ev, plan in plans.items()]
    Path("binding.toml").write_text(head + "\n" + "".join(rules))
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate(spec, "log")


def list_gaps(result, *gaps):
    """The entries that fail `--strict`. Only those with the titles `gaps` may rule out the pass."""
    assert judgement(result) == (("inconclusive", 20, *gaps) if gaps else ("accept", 0))
    return {entry.subject: entry for entry in result.not_checked if not entry.is_excused}


@pytest.mark.parametrize("count", [5, 30, 600])
def test_unused_arguments_and_absent_fields_are_counted(count):
    rng = Random(count)
    lines = [{"ev": "e", "g": "a", "paid": 0}]
    for g in ["b", *rng.choices("ab", k=count)]:
        fee = rng.randrange(4)
        state = rng.choice([{}, {"paid": fee if g == "a" else 0}])
        lines.append({"ev": "p", "g": g, "fee": fee, **state})
    head = NAMED + 'after."paid[g]" = "paid"'
    result = validate("club.spec", lines, head, e="Enter", p="Pay(fee = fee)")
    unused = sum(line["g"] == "b" for line in lines)
    entry = list_gaps(result)["Pay.fee"]
    assert entry.place == "log:2" and f"in {unused} event" in entry.reason
    assert result.data()["absent"] == {"paid": sum("paid" not in line for line in lines)}
    watcher = spectrace.watch("club.spec")
    watcher.did("Enter", "a")
    for line in lines[1:]:
        watcher.did("Pay", line["g"], fee=line["fee"])
    assert f"in {unused} step" in list_gaps(watcher.seen)["Pay.fee"].reason


@BOTH
@pytest.mark.parametrize("paid", [1, 3])
def test_only_the_accepted_explanation_counts(spec, paid):
    lines = [{"ev": "t", "g": "a", "fee": fee} for fee in (1, 2)]
    lines.append({"ev": "c", "g": "a", "paid": paid})
    head = NAMED + 'after."paid[g]" = "paid"'
    result = validate(spec, lines, head, t="Close | Tip(fee = fee)", c="Close")
    assert ("Tip.fee" in list_gaps(result)) == (paid == 1)


@BOTH
def test_a_watcher_counts_absent_variables(spec):
    validate(spec, [{"ev": "e", "g": "a"}], e="Enter")
    watcher = spectrace.watch(spec)
    for variables in ({}, {"paid": 0}, {}):
        watcher.did("Enter", "a", **variables)
    assert watcher.seen.data()["absent"] == {"paid": 2}


def test_absent_messages_and_their_fields_are_counted():
    Path("bell.spec").write_text(
        "protocol bell\nmessage Ring(n: 0..3)\nsingle process Door\n"
        "    action Press\n        send Ring(1)\n    on Ring(n)\n        require n > 0\n"
    )
    binding = 'send.each = "sent"\nmessage.Ring.when = "true"\nevent = [{ do = "Press" }]'
    Path("binding.toml").write_text(binding)
    Path("log").write_text('{"sent": [{"n": 1}]}\n{"sent": [{}]}\n{}\n')
    assert spectrace.validate("bell.spec", "log").data()["absent"] == {"Ring.n": 1, "sent": 1}


def test_absent_variables_are_counted_without_rules():
    lines = [{"ev": "Enter", "node": "a", "paid": 0}, {"ev": "Enter", "node": "a"}]
    assert "`paid` in 1 event" in str(validate("Club.tla", lines, ""))


@pytest.mark.parametrize(
    ("spec", "guard", "depends"),
    [
        ("club.spec", "inside in Many", True),
        ("club.spec", "forall g: Guest. g in inside", True),
        ("club.spec", "not (exists g: Guest. g not in inside)", True),
        ("club.spec", "len(inside) >= half", True),
        ("club.spec", "exists g: Guest. g in inside", False),
        ("club.spec", "forall g in inside. paid[g] == 0", False),
        ("Club.tla", "2 * Cardinality(inside) > Cardinality(Guest)", True),
        ("Club.tla", r"Guest \ inside = {}", True),
        ("Club.tla", r"\A g \in DOMAIN paid : g \in inside", True),
        ("Club.tla", r"paid = [g \in Guest |-> 0]", True),
        ("Club.tla", r"paid \in [Guest -> {0}]", True),
        ("club.spec", "inside == jury\nvar jury: set[Guest] in Many", True),
        ("club.spec", "host in inside\nvar host: Guest in Guest", False),
        ("Club.tla", r"inside \subseteq Guest", False),
    ],
)
def test_silent_identities_are_listed_if_a_step_depends_on_all(spec, guard, depends):
    is_quorum = any(word in guard for word in ("Many", "half", "Cardinality"))
    for names in ("ab", "abcd"):
        lines = [*({"ev": "e", "g": g} for g in names), {"ev": "c"}]
        result = validate(spec, lines, guard=guard, e="Enter", c="Close")
        is_gap = depends and names == "ab"
        entries = list_gaps(result, *["configuration size of Guest"] * is_gap)
        assert ("size of Guest" in entries) == (is_quorum or (depends and names == "ab"))
    if is_quorum:
        head = NAMED.replace('"g" }', '"g", also = [] }')
        assert not list_gaps(validate(spec, lines, head, guard, e="Enter", c="Close"))


@pytest.mark.parametrize(
    ("spec", "action", "fee"),
    [
        ("club.spec", "Tip", 9),
        ("club.spec", "Tip", 2),
        ("club.spec", "Pay", 9),
        ("Club.tla", "Tip", 9),
    ],
)
def test_a_rejection_for_a_size_names_the_parameter(spec, action, fee):
    result = validate(
        spec, [{"ev": "t", "g": "a", "fee": fee}] * 2, t=f"Enter; {action}(fee = fee)"
    )
    assert result.verdict == "reject" and "-D most=" in str(result)


@pytest.mark.verdict
@BOTH
@pytest.mark.parametrize(("guests", "entries"), [(22, 30), (7, 6)])
def test_a_log_without_arguments_gets_a_verdict(spec, guests, entries):
    head = f"sizes.Guest = {[f'g{n}' for n in range(guests)]}"
    guard = "inside = Guest" if spec == "Club.tla" else "len(inside) == len(Guest)"
    result = validate(
        spec, [{"ev": "e"}] * entries + [{"ev": "c"}], head, guard, e="Enter", c="Close"
    )
    assert result.verdict == ("accept" if entries >= guests else "reject")
    assert result.data()["most_explanations"] < 200


@pytest.mark.parametrize("field", ["guest", "annulled", "dismissing"])
def test_the_name_of_a_field_decides_nothing(field):
    head = f'sizes.Guest = ["a"]\nnames.g = "Guest = {field}"\nafter."paid[g]" = "paid"'
    lines = [{"ev": "c", field: guest, "paid": 0} for guest in ("a", None)]
    result = validate("club.spec", lines, head, c="Close")
    assert "is null" in list_gaps(result, "comparison paid[g]")["paid[g]"].reason


def test_a_span_without_events_has_an_empty_list():
    spans = [{"name": "s", "startTimeUnixNano": n, "endTimeUnixNano": n} for n in (1, 2)]
    lines = [{"resourceSpans": [{"scopeSpans": [{"spans": spans}]}]}]
    head = "sizes.Guest = 1  # no resourceSpans\nfields.ev = \"name or 'resourceSpans'\""
    assert "events" not in list_gaps(validate("club.spec", lines, head, s="Close"))
    spans[0]["events"] = [{"name": "again", "droppedAttributesCount": 1}]
    result = validate("club.spec", lines, head, s="Close{len(events)}")
    dropped = "attributes that a limit has dropped"
    assert result.audit.steps == 1 and dropped in list_gaps(result, f"event {dropped}")


@BOTH
@pytest.mark.parametrize(
    ("guard", "depends"),
    [
        ("3 > most", True),
        ("3 - 2 <= most - 1", False),
        ("3 not in 0..most", True),
        ("1 in 0..most", False),
    ],
)
def test_a_number_from_the_log_is_listed_unless_it_is_only_a_bound(spec, guard, depends):
    if spec.endswith(".tla"):
        guard = guard.replace("not in", r"\notin").replace(" in ", r" \in ")
    head = NAMED + 'sizes.most = { max = "fee" }'
    result = validate(spec, [{"ev": "t", "g": "a", "fee": 2}], head, guard, t="Tip(fee = fee)")
    entries = list_gaps(result, *["configuration size of most"] * depends)
    assert ("size of most" in entries) == depends


@pytest.mark.slow
@BOTH
@pytest.mark.parametrize(
    ("plan", "is_listed"),
    [
        ("Tip(fee = fees[i])*", True),
        ("Tip(fee = fees[0]) | Tip(fee = fees[1])", True),
        ("Tip(fee = fees[0]) | Tip(fee = fees[0] + 1)", False),
        ("Tip(fee = fees[0] + i)*", False),
    ],
)
def test_one_item_of_a_list_excuses_no_other(spec, plan, is_listed):
    lines = [{"ev": "t", "g": "a", "fees": [n, 1 - n], "paid": 2 - n} for n in (1, 0)]
    result = validate(spec, lines, NAMED + 'after."paid[g]" = "paid"', t=plan)
    is_gap = "fees[i]" in plan  # a third round has no item
    assert ("Tip.fee" in list_gaps(result, *["comparison fees[i]"] * is_gap)) == is_listed


@BOTH
def test_an_argument_from_names_is_accounted_for(spec):
    lines = [{"ev": "e", "g": g, "inside": ["a"]} for g in "ab"]
    result = validate(spec, lines, NAMED + 'after.inside = "inside"', e="Close | Enter")
    assert list_gaps(result)["Enter.g"].place == "log:2"


def test_every_command_knows_whether_an_optional_step_was_taken():
    Path("tab.spec").write_text(
        "protocol tab\nsort Guest\nvar paid: map Guest -> 0..3 = {g: 0 for g in Guest}\n"
        "action Tip(g: Guest)\n    paid[g] += 1\n"
    )
    head = NAMED + 'after."paid[g]" = "paid"\n'
    Path("binding.toml").write_text(head + 'event = [{ do = "Tip?" }]')
    for text, is_idle in (
        ('{"g":"a"}\n{"g":"a","paid":0}\n', True),
        ('{"g":"a","paid":1}\n', False),
    ):
        Path("log").write_text(text)
        for result in (
            spectrace.validate("tab.spec", "log", per="Guest"),
            spectrace.mutate("tab.spec", "log"),
        ):
            assert any("never taken" in x.reason for x in result.not_checked) == is_idle


@pytest.mark.parametrize("size", ["len(msg.items)", "len(msg.extra)", "base + len(msg.items)"])
def test_only_a_summary_of_what_is_compared_needs_no_step(size):
    Path("post.spec").write_text(
        "protocol post\nmessage Box(items: seq[bool, 2])\nsingle process Desk\n"
        "    var count: 0..3 = 0\n    on Box(items)\n        if count > 0\n"
        "            choose n in 0..3\n            count := n\n"
    )
    Path("binding.toml").write_text(
        'receive = { when = "true", open = true, id = "null if true else mid" }\n'
        f'message.Box.when = "true"\nevent = [{{ do = "on Box(n = {size})" }}]'
    )
    Path("log").write_text('{"base": 1, "msg": {"items": [true], "extra": [1]}}\n')
    gaps = list_gaps(spectrace.validate("post.spec", "log"))
    assert ("on Box.n" in gaps) == (size != "len(msg.items)")
    assert "null if true else mid" not in gaps


@BOTH
@pytest.mark.parametrize("states", [10, pytest.param(20_000, marks=pytest.mark.slow)])
def test_values_that_show_only_later_are_found(spec, states):
    rng = Random(states)
    lines = [{"ev": "t", "g": g} for g in "abcdefghij"]
    lines += [{"ev": "c", "g": g, "paid": rng.randrange(4)} for g in "abcdefghij"]
    head = NAMED + f'states = {states}\nafter."paid[g]" = "paid"'
    result = validate(spec, lines, head, t="Tip", c="Close")
    assert result.verdict == "accept" and result.audit.complete


@pytest.mark.parametrize(
    "guard",
    [
        "all_paid(1)\ndef all_paid(fee: int) = forall x: Guest. paid[x] >= fee",
        "true\n    choose x in inside\n    require paid[x] > 0",
    ],
    ids=["quantified in a definition", "chosen"],
)
def test_a_rejection_names_bound_variables(guard):
    lines = [{"ev": "e", "g": "a"}, {"ev": "c"}]
    result = validate("club.spec", lines, guard=guard, e="Enter", c="Close")
    (reason,) = result.diagnosis.reasons
    assert "paid[x] = 0" in reason and reason.count("x = a") == 1
    assert "reads as Close, binding.toml:" in str(result)
