"""Each condition under which `--reduce` checks liveness on merged states is needed."""

import pytest
from agreement import instance_of

import spectrace
from spectrace.core.engines.native import carry
from spectrace.core.engines.reduction import build, fairness, local, sharing
from spectrace.core.spec.typed import instance

pytestmark = pytest.mark.verdict

HEAD = "single process P\n    var bit: bool = false\n    var done: bool = false"
ENDS = "liveness Ends: eventually done\n"

JOINT = f"""{HEAD}
    jointly fair action Work(finish: bool)
        bit := not bit
        done := done or finish
{ENDS}"""

CHOICE = f"""{HEAD}
    fair action Work
        choose finish in {{false, true}}
        bit := not bit
        done := done or finish
{ENDS}"""

STRONG = f"""{HEAD}
    var ready: bool = false
    fair action Blink
        ready := not ready
    strongly fair action Work
        bit := not bit
        done := done or ready
{ENDS}"""

# The step that sets the bit is undone by another action.
UNDONE = JOINT.replace("not bit", "true").replace(ENDS, "")
UNDONE += f"    action Undo\n        bit := false\n{ENDS}"

RESENT = f"""network bag
message Tick
{HEAD}
    var started: bool = false
    fair action Start
        require not started
        started := true
        send Tick
    fair on Tick
        choose finish in {{false, true}}
        bit := not bit
        done := done or finish
        send Tick
{ENDS}"""

DISCARDED = f"""message Noise
{HEAD}
    jointly fair action Work(finish: bool)
        send Noise
        done := done or finish
    action Blink
        bit := not bit
    on Noise
        discard bit
        pass
{ENDS}"""

QUORUMS = f"""type Seat = 1..3
quorum Most of Seat
{HEAD}
    fair action Work(seats: Most)
        bit := not bit
        done := done or 1 not in seats
{ENDS}"""

PREMISE = f"""{HEAD}
    action Set
        bit := true
liveness Ends: (always (not bit)) or (eventually done)
"""

# In every state, the condition is false for some n, but it matters for which.
CASES = """single process P
    var turn: 0..1 = 0
    action Pass
        turn := 1 - turn
liveness Ends: forall n: 0..1. turn == n leads_to always turn == n
"""


def check(text: str, **options) -> spectrace.Result:
    model = instance_of(f"protocol merged\n{text}terminal: true\n").model
    return spectrace.check(model, reduce=True, audit=False, **options)


WITHOUT_ALTERNATIVES = fairness, "has_alternative_steps", lambda _: False
ERRORS_ONLY = local, "list_temporal_observers", lambda prop: [instance._conditions(prop)]
STATES = "some states of P are not merged, because the fairness of `"
CONDITIONS = {
    "joint fairness": (JOINT, WITHOUT_ALTERNATIVES, STATES),
    "a choice": (CHOICE, WITHOUT_ALTERNATIVES, STATES),
    "strong fairness": (STRONG, WITHOUT_ALTERNATIVES, STATES),
    "a cycle of several actions": (UNDONE, WITHOUT_ALTERNATIVES, STATES),
    "a resent message": (RESENT, (fairness.FairnessGuard, "_consumes", lambda *_: True), STATES),
    "a discarded message": (
        DISCARDED,
        (fairness.FairnessGuard, "find_needed_kinds", lambda *_: set()),
        "unused Noise messages are kept, because the fairness of an action such as `Work`",
    ),
    "each condition is observed": (PREMISE, ERRORS_ONLY, ""),
    "each case is observed": (CASES, ERRORS_ONLY, ""),
}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", CONDITIONS)
def test_a_violation_is_missed_without_each_condition(name: str, monkeypatch) -> None:
    text, removal, reason = CONDITIONS[name]
    result = check(text)
    assert (result.verdict, result.property, result.reduced) == ("violated", "Ends", True)
    assert [x.startswith(reason) for x in result.obstacles] == [True] * bool(reason)
    monkeypatch.setattr(*removal)
    assert check(text).verdict == "holds"


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "text",
    [
        JOINT.replace("jointly ", ""),
        JOINT.replace("not bit", "true"),
        JOINT.replace(ENDS, "recoverable Ends: done\n"),
        QUORUMS,
    ],
    ids=["weak fairness", "no cycle", "recoverable", "quorums"],
)
def test_harmless_steps_are_merged(text: str) -> None:
    result = check(text)
    assert (result.verdict, result.distinct_states, result.obstacles) == ("holds", 2, [])


LASSOS = {
    "a useless message is received": (
        f"message Late\n{HEAD}\n    fair action Tell\n        send Late\n"
        f"    fair on Late\n        bit := true\n{ENDS}",
        ["Tell", "on Late"],
        2,
    ),
    "stuttering becomes a cycle": (
        f"{HEAD}\n    fair action Flip\n        bit := not bit\n{ENDS}",
        ["Flip"] * 2,
        0,
    ),
    "several laps": (
        f"{HEAD}\n    var n: 0..2 = 0\n    fair action Flip\n        done := not done\n"
        "        n := (n + 1) % 3\nliveness Ends: eventually always done\n",
        ["Flip"] * 6,
        0,
    ),
    "periods add up": (
        f"{HEAD}\n    var n: 0..2 = 0\n    fair action Flip\n        bit := not bit\n"
        f"    fair action Count\n        n := (n + 1) % 3\n{ENDS}",
        ["Flip"] * 2 + ["Count"] * 3,
        0,
    ),
    "strong fairness goes first": (
        f"{HEAD}\n    var seen: bool = false\n    fair action Up\n        bit := true\n"
        "    fair action Down\n        bit := false\n"
        f"    strongly fair action Look\n        seen := seen or bit\n{ENDS}",
        ["Up", "Look", "Down", "Up"],
        2,
    ),
}


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("name", LASSOS)
def test_a_lasso_has_real_steps(name: str) -> None:
    text, actions, loop = LASSOS[name]
    result = check(text)
    assert result.distinct_states <= 2
    assert ([step.action for step in result.trace], result.trace.loop) == (actions, loop)


COUNTER = """single process P
    var n: 0..5 = 0
    var bit: bool = false
    fair action Up
        require n < 5
        n += 1
        bit := n == 2
reachable Top: n == 5
"""


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    ("claim", "verdict"),
    [
        ("eventually n == 5", "holds"),
        ("eventually always n == 4", "violated"),
        ("eventually 6 // (n - 1) == 1", "spec_fault"),
    ],
)
def test_liveness_takes_over_the_states_of_safety(claim, verdict, monkeypatch) -> None:
    carried = []
    make = carry.CarriedLevels
    monkeypatch.setattr(carry, "MIN_TRANSITIONS", 0)
    monkeypatch.setattr(sharing, "MIN_STATES", 0)
    monkeypatch.setattr(carry, "CarriedLevels", lambda *args: carried.append(1) or make(*args))
    result = check(f"{COUNTER}liveness Ends: {claim}\n")
    assert result.verdict == verdict and carried


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("text", [JOINT, DISCARDED], ids=["local states", "messages"])
def test_states_that_safety_has_merged_further_are_not_taken_over(text: str, monkeypatch) -> None:
    monkeypatch.setattr(carry, "MIN_TRANSITIONS", 0)
    monkeypatch.setattr(sharing, "MIN_STATES", 0)
    text += "reachable Done: done\n" + "reachable Set: bit\n" * (text == DISCARDED)
    assert check(text).verdict == "violated"
    monkeypatch.setattr(sharing, "is_finer", lambda *_: True)
    assert check(text).verdict == "holds"


@pytest.mark.slow(drafts=True)
def test_a_useless_message_stays_in_a_list_with_an_observed_one() -> None:
    text = f"""protocol listed
network set capacity 3
message Noise(n: 0..9999)
message News(n: 0..9999)
{HEAD}
    fair action Tell
        send Noise(0)
        send News(0)
liveness Told: eventually sent News
"""
    result = spectrace.check(instance_of(text).model, reduce=True)
    assert result.verdict == "holds" and result.audit.complete


@pytest.mark.slow(drafts=True)
def test_a_kind_with_too_many_messages_for_machine_code_is_kept(monkeypatch) -> None:
    monkeypatch.setattr(build, "LIST_MASK_WORDS", 0)
    text = LASSOS["a useless message is received"][0]
    text = text.replace("message Late", "message Late(n: 0..9999) capacity 2")
    result = check(text.replace("send Late", "send Late(7)").replace("on Late", "on Late(_)"))
    assert result.obstacles == ["there are too many Late messages to drop any"]
    assert (result.verdict, result.distinct_states) == ("violated", 2)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("goal", ["done", "sent Note(3)"])
def test_a_full_network_is_neither_a_lasso_nor_safe(goal: str) -> None:
    text = f"network set capacity 2\nmessage Note(n: 0..9999)\n{HEAD}\n"
    text += "    fair action Write(n: 1..3)\n        send Note(n)\n"
    result = check(f"{text}liveness Ends: eventually {goal}\n")
    assert (result.verdict, result.safety) == ("spec_fault", None)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(("strict", "other"), [(False, "vacuity"), (True, "Idle")])
def test_vacuous_properties_are_listed(strict: bool, other: str) -> None:
    claims = "invariant Idle: bit and n == 4 implies n == 0\ninvariant Used: bit implies n == 2\n"
    result = check(f"{COUNTER}{claims}liveness Ends: n > 5 leads_to n == 0\n", strict=strict)
    assert {entry.subject for entry in result.not_checked} == {"Ends", other}


@pytest.mark.slow(drafts=True)
def test_merging_commutes_with_renaming_in_a_large_sort() -> None:
    text = """protocol pairs
sort Node
single process P
    var pair: (Node, Node)? = none
    var first: Node? = none
    var rang: bool = false
    action Pick(a: Node, b: Node)
        require pair == none and a != b
        choose c in {a, b}
        pair := (a, b)
        first := c
    action Ring(a: Node, b: Node)
        require pair == (a, b)
        rang := not rang
recoverable Rings: rang
instance nine: Node = 9
"""
    result = spectrace.check(instance_of(text).model, reduce=True)
    assert (result.obstacles, result.verdict, result.distinct_states) == ([], "holds", 3)
