"""Each pass that does not care about the order of rounds looks into both kinds of loop."""

import re
from collections import defaultdict
from math import inf
from types import SimpleNamespace

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.engines.reduction.explanations import _find_on_every_path
from spectrace.core.engines.reduction.macro_programs import COPY, _flag_visible
from spectrace.core.interface.spec import bind, ir, statements
from spectrace.core.sizing.widening import _is_unbounded
from spectrace.core.spec.typed.capacities import ROUNDS
from spectrace.logs.spec.footprints import SpecFootprints, list_entries
from spectrace.logs.spec.keys.independence import check_independence
from spectrace.logs.spec.supply import Demand, Supply
from spectrace.proofs.lemmas.flows import Flows
from spectrace.proofs.lemmas.scaling import _drop_history
from spectrace.proofs.lemmas.variables import list_stored
from spectrace_impl.records.partial import without_history

TEXT = """protocol loops
sort Key
message Note(k: Key)
var n: map Key -> 0..3 = {k: 0 for k in Key}
ghost seen: map Key -> 0..3 = {k: 0 for k in Key}
action Step(k: Key)
    let last = 0
    for i in DOMAIN
        n[k] := UPDATE
        last += 1
        send Note(k)
    for j in DOMAIN
        seen[k] := UPDATE
    require last == 2
invariant Low: forall k: Key. n[k] <= 3
instance two: Key = 2
"""
LOOPS = {ir.Loop: ("range(2)", "i"), ir.ForAll: ("{0, 1}", "1")}


@pytest.fixture(scope="module", params=LOOPS, ids=lambda kind: kind.__name__)
def instance(request):
    text = TEXT.replace("DOMAIN", LOOPS[request.param][0])
    if request.param is ir.Loop:
        text = text.replace("UPDATE", "i", 1).replace("UPDATE", "j")
    else:
        text = text.replace(":= UPDATE", "+= 1")
    instance = bind(spectrace.load(text))
    assert sum(type(s) is request.param for s in instance.actions[0].body) == 2
    return instance


def test_a_send_is_found(instance):
    body = instance.actions[0].body
    assert _find_on_every_path(body, lambda s: getattr(s, "message", None)) == "Note"
    supply = Supply.__new__(Supply)
    supply._instance = instance
    assert supply._count(Demand("Note", frozenset()), body, {}) == inf


def test_an_assignment_is_found(instance):
    (action,) = instance.actions
    assert ("n", True) in list_entries(instance, action.body, action.params[0][0])
    for reduced in without_history(instance)[0], _drop_history(instance):
        assigned = {s.var for s in statements(reduced.actions[0].body) if isinstance(s, ir.Assign)}
        assert "n" in assigned and "seen" not in assigned


def test_the_name_of_a_loop_is_bound(instance):
    assert Flows(instance.model).of_variable("n")
    assert list_stored(instance.model) == ["n", "seen"]
    with pytest.raises(spectrace.Error, match="local last"):
        check_independence(instance.model, "Key")
    plain = spectrace.load(re.sub(r".*last.*\n", "", instance.model.source.text))
    check_independence(plain, "Key")


def test_a_footprint_has_what_a_loop_writes(instance):
    (action,) = instance.actions
    footprints = SpecFootprints.__new__(SpecFootprints)
    vars(footprints).update(instance=instance, left_out=set(), _stored=defaultdict(list))
    loops = [s for s in action.body if isinstance(s, ir.For)]
    assert "seen" in {x[0] for x in footprints._of_statements(action, (loops[1],), {})}


def test_the_sends_of_a_macro_step_are_copies(instance):
    (action,) = instance.actions
    rules = SimpleNamespace(find_shared=lambda *_: None)
    flagged = statements(tuple(_flag_visible(rules, action, action.body)))
    assert [s.message for s in flagged if isinstance(s, ir.Send)] == [COPY + "Note"]


@pytest.mark.verdict
def test_enabled_looks_past_a_loop_that_no_guard_depends_on():
    text = """var n: 0..2 = 0
var m: 0..2 = 0
action Step
    for i in {0, 1}
        n += 1
    for j in {n}
        pass
    require m == 0
    m := 1
    n := 0
invariant Can: (enabled Step) == (m == 0)
terminal: true
"""
    assert spectrace.check(text, engine="python", audit=False).verdict == "holds"


@pytest.mark.verdict
def test_a_sum_over_the_messages_of_a_loop_is_proved():
    text = """protocol notes
network bag
message Note(i: 0..1)
single process P
    action Go
        for i in 0..1
            send Note(i)
    on Note(_)
        pass
invariant Some: sum(m.i for m in copies(sent Note)) >= 0
"""
    assert spectrace.prove(text, unbounded=True, jobs=1, audit=False).verdict == "holds"


def test_the_rounds_of_a_while_have_their_own_limit():
    assert _is_unbounded("log", 20_000) and not _is_unbounded(ROUNDS + "here", 20_000)


RELAY = """protocol relay
sort Node
message Note(i: 0..1)
process Node
    var n: 0..2 = 0
    action Go(b: bool)
        require n == 0
        if b
            choose x in 1..2
            n := x
        for i in range(2)
            n := i + 1
            send Note(i)
    on Note(i)
        require n == i
invariant Low: forall p: Node. n[p] != 1
terminal: true
instance two: Node = 2
"""


@pytest.mark.verdict
def test_a_loop_that_sends_is_reduced():
    assert spectrace.check(RELAY, reduce=True).exit == 0


def test_the_draft_of_a_binding_has_no_locals(tmp_path, capsys):
    (spec := tmp_path / "loops.spec").write_text(
        TEXT.replace("DOMAIN", "range(2)").replace("UPDATE", "1")
    )
    (log := tmp_path / "steps.ndjson").write_text('{"event": "step", "k": "a", "last": 2}\n')
    assert run(["new", "--binding", str(log), "--spec", str(spec), "-o", "-"]) == 0
    assert "of line" not in capsys.readouterr().out
