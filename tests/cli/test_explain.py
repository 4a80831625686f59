"""Why a property is false: the failing part, for which elements, with which values."""

from __future__ import annotations

import pytest

import spectrace
from spectrace.core.engines.results import Trace
from spectrace.core.report.explanations.explain import Explainer
from spectrace.core.report.explanations.stuck import StuckStateExplainer
from spectrace.core.report.named_values import strip_names

BUSY = (
    "busy(a)",
    True,
    {},
    [
        ("a in on", True, {"on": "{ben}"}, []),
        ("count_of[a] == x", True, {"count_of[a]": "1", "x": "1"}, []),
    ],
)
REASONS = {
    "Conjunct": ({}, [("len(on) < 1", False, {"len(on)": "1"}, [])]),
    "Disjunct": (
        {},
        [("len(on) == 0", False, {"len(on)": "1"}, []), ("x > 2", False, {"x": "1"}, [])],
    ),
    "Implied": ({"a": "ben"}, [BUSY, ("last == none", False, {"last": "ben"}, [])]),
    "Exists": ({}, [("exists a: Node. not busy(a) and x == 2", False, {}, [])]),
    "Chosen": (
        {},
        [("last == none", False, {"last": "ben"}, []), ("x == 3", False, {"x": "1"}, [])],
    ),
    "Negated": (
        {},
        [("x == 1", True, {"x": "1"}, []), ("(len(on) == 0)", False, {"len(on)": "1"}, [])],
    ),
    "Across": ({}, [("on == {}", False, {"on": "{ben}"}, []), ("x == 2", False, {"x": "1"}, [])]),
    "NotIn": ({"a": "ben"}, [("a not in on", False, {"on": "{ben}"}, [])]),
    "Listed": ({}, [("level not in {low, high}", False, {"level": "low"}, [])]),
    "Sized": ({}, [("len(on) + 2 > len(Node)", False, {"len(on) + 2": "3", "len(Node)": "3"}, [])]),
}


def as_tuples(parts):
    return [(p.text, p.truth, dict(p.values), as_tuples(p.parts)) for p in parts]


@pytest.fixture
def why(cli):
    """The instance, and a trace of two steps."""
    instance = spectrace.bind("why.spec")
    trace = strip_names(spectrace.simulate(instance, traces=1, depth=0, deadlock=False).traces[0])
    from spectrace.core.engines.replay import as_step
    from spectrace.core.spec.semantics.interpreter import successors

    turn = instance.actions[0]
    steps = []
    state = trace.initial
    for who in (1, 2):
        outcome = next(o for o in successors(instance, turn, state) if o.choices[0][1].index == who)
        steps.append(as_step(turn, outcome))
        state = outcome.state
    return instance, Trace(trace.initial, tuple(steps))


@pytest.mark.parametrize("name", REASONS)
def test_the_part_that_fails(why, name):
    instance, trace = why
    reason = Explainer(instance).property(name, Trace(trace.initial, trace.steps[:1]))
    assert reason is not None
    bindings, parts = REASONS[name]
    assert dict(reason.bindings) == bindings
    assert as_tuples(reason.parts) == parts


def test_a_quorum_is_named(why):
    instance, trace = why
    reason = Explainer(instance).property("NoQuorum", trace)
    assert reason is not None
    assert dict(reason.bindings) == {"q": "{ben, cem}"}
    (together,) = reason.parts
    assert as_tuples(together.parts) == [("forall a in q. busy(a)", True, {}, [])]


def test_a_true_property_has_no_false_part(why):
    """The explanation uses the given state: there the property is true, so no element refutes
    it.
    """
    instance, trace = why
    with pytest.raises(StopIteration):
        Explainer(instance).property("Implied", Trace(trace.initial))


def test_each_action_says_what_stops_it(cli):
    result = spectrace.check("stuck.spec", engine="python")
    instance = spectrace.bind("stuck.spec")
    rows = {
        b.action: b.why for b in StuckStateExplainer(instance).blocked(result.trace.steps[-1].state)
    }
    assert rows["First"] == "line 11: `left == nobody` is false, as left = first"
    assert rows["SecondThen"] == "line 25: `left == nobody` is false, as left = first"


def test_what_cannot_be_received(cli):
    instance = spectrace.bind("lock.spec")
    initial = strip_names(spectrace.simulate(instance, traces=1, depth=0).traces[0]).initial
    rows = {b.action: (b.who, b.why) for b in StuckStateExplainer(instance).blocked(initial)}
    assert rows["on Ask"] == (["Server"], "no Ask to receive")
    assert rows["Release"] == (
        ["alice", "bob"],
        "line 36: `phase == holding` is false, as phase = idle",
    )
    assert "Request" not in rows


def test_a_flag_of_a_process_is_not_shown_as_a_map():
    spec = """
        protocol flags
        type Node = 0..1
        process Node
            var ready: bool = false
            action Go
                require ready
                ready := false
    """
    (blocked,) = spectrace.check(spec).data()["reason"]["blocked"]
    assert blocked["why"].endswith("`ready` is false")


def test_a_literal_in_pythons_spelling_is_not_given_a_value(cli, tmp_path):
    spec = tmp_path / "owner.spec"
    spec.write_text(
        "protocol owner\nvar owner: int | None = None\naction Take:\n    owner = 1\n"
        "invariant Free: owner == None\n"
    )
    outcome = cli("check", spec)
    assert outcome.code == 12 and "owner = 1" in outcome.out
    assert "None = none" not in outcome.out
