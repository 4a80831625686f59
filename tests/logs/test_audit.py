"""The audit stops a wrong ACCEPT, whichever fast path has caused it."""

from __future__ import annotations

import inspect
import json
from pathlib import Path
from textwrap import dedent

import pytest

import spectrace
from spectrace.core.base.errors import AuditError
from spectrace.core.models.tla import named
from spectrace.logs.compiled import clauses, properties
from spectrace.logs.compiled.layered import LayeredMap
from spectrace.logs.spec import direct
from spectrace.logs.spec.delivery import Delivery
from spectrace.logs.tla.direct import DirectSteps
from spectrace.logs.validation.plan_runner import PlanRunner
from spectrace.logs.watching.model import WatchedModel

from .test_clauses import OVERLOOKED

pytestmark = pytest.mark.verdict
TRACES = Path(__file__).parents[2] / "traces"
METER = """protocol meter
sort Flat
var used: map Flat -> 0..100000 = {f: 0 for f in Flat}
action Use(f: Flat, n: 0..9)
    used[f] += n
invariant Fair: forall f: Flat. used[f] != 7
instance one: Flat = 1
"""
MODULE = r"""---- MODULE Meter ----
EXTENDS Naturals
CONSTANT Flat
VARIABLE used
Init == used = [f \in Flat |-> 0]
Use(f, n) == n < 10 /\ used' = [used EXCEPT ![f] = @ + n]
Next == \E f \in Flat, n \in Nat : Use(f, n)
Fair == \A f \in Flat : used[f] # 7
====
"""
BINDING = """sizes.Flat = { from = "flat" }
names.f = "Flat = flat"
after."used[f]" = "total"
event = [{ do = "Use(n = n)" }]
not_checked = ["comparison used[f] = total"]  # few of the logs have totals
"""


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("meter.spec").write_text(METER)
    Path("Meter.tla").write_text(MODULE)
    Path("Meter.cfg").write_text('CONSTANT Flat = {"a"} INIT Init NEXT Next INVARIANT Fair')


@pytest.fixture
def plant(monkeypatch):
    """Replaces some text in the source of a function."""

    def plant(owner, name, old, new):
        function = getattr(owner, name)
        source = dedent(inspect.getsource(function))
        assert old in source
        defined = {}
        exec(source.replace(old, new), function.__globals__, defined)
        monkeypatch.setattr(owner, name, defined[name])

    return plant


@pytest.fixture
def blind(monkeypatch):
    """Makes the fast checks of properties find nothing."""
    monkeypatch.setattr(properties.PropertyChecker, "breach", lambda *_: None)
    monkeypatch.setattr(named, "make_incremental", lambda *_: lambda env: True)


def validate(spec, lines, binding=BINDING, **options):
    Path("binding.toml").write_text(binding)
    Path("log").write_text("".join(json.dumps(line) + "\n" for line in lines))
    return spectrace.validate(spec, "log", **options)


def uses(*amounts):
    return [{"flat": "a", "n": n} for n in amounts]


def assert_stopped(finding, *arguments, **options):
    unaudited = validate(*arguments, **options, audit=False)
    assert (unaudited.verdict, unaudited.exit, unaudited.audit) == ("accept", 0, None)
    with pytest.raises(AuditError, match=finding) as raised:
        validate(*arguments, **options)
    assert raised.value.exit == 71


SPECS = OVERLOOKED | {
    "a variable behind a let": """
var log: seq[0..2, 3] = [1]
var limit: 0..3 = 1
def at_most(y: int, x: int) = x <= y
action Step
    limit := 0
invariant P: forall i in indices(log). at_most(limit, log[i])
""",
    "a large map in a set": """
type Key = 1..300
type Table = map Key -> bool
var m: Table = {k: false for k in Key}
var old: set[Table] = {}
action Step
    old += {m}
invariant P: {k: false for k in Key} not in old
""",
}
# Each of these bugs has given a wrong ACCEPT.
BUGS = {
    "another self": (
        clauses,
        "reads_at",
        "{**names, n: find_binder(v, binders, names)}",
        "{n: find_binder(v, binders, names), **names}",
    ),
    "another default": (properties, "_changes", " or is_new_default", ""),
    "an unused argument": (clauses, "_inputs", "if n not in free_names(body):", "if False:"),
    "a variable behind a let": (clauses, "_inputs", "free_names(body) - {i, n}", "frozenset()"),
    "a large map in a set": (LayeredMap, "__hash__", "hash_items(", "1 ^ hash_items("),
}


@pytest.mark.parametrize("bug", BUGS)
def test_a_reverted_fix_is_stopped(bug, plant):
    binding = 'event = [{ do = "Step" }]'
    Path("fixed.spec").write_text(f"protocol fixed{SPECS[bug]}")
    assert validate("fixed.spec", [{}], binding).verdict == "reject"
    plant(*BUGS[bug])
    Path("reverted.spec").write_text(f"protocol reverted{SPECS[bug]}")
    assert_stopped("P is false.* at log:1", "reverted.spec", [{}], binding)


@pytest.mark.parametrize(
    ("spec", "per"), [("meter.spec", None), ("meter.spec", "Flat"), ("Meter.tla", None)]
)
def test_a_missed_violation_is_stopped(spec, per, blind):
    assert validate(spec, uses(3, 5, 1), per=per).audit == (3, 3, True, True, [])
    assert_stopped("Fair is false at log:2", spec, uses(3, 4, 1), per=per)


@pytest.mark.parametrize("spec", ["meter.spec", "Meter.tla"])
def test_a_watcher_is_audited(spec, blind):
    watcher = spectrace.watch(spec)
    watcher.did("Use", "a", 3)
    assert watcher.seen.data()["audit"]["steps"] == 1
    with pytest.raises(AuditError, match="Fair is false"):
        watcher.did("Use", "a", 4)
    in_production = spectrace.watch(spec, on_reject=print)
    in_production.did("Use", "a", 7)
    assert (in_production.verdict, in_production.seen.rejected) == ("inconclusive", 0)


def test_a_missed_comparison_is_stopped(monkeypatch):
    monkeypatch.setattr(direct.DirectSteps, "_agrees", lambda *_: True)
    assert_stopped("logged value", "meter.spec", [{"flat": "a", "n": 1, "total": 2}])


def test_another_argument_is_stopped_in_any_line(monkeypatch):
    find = direct.DirectSteps._find_params
    monkeypatch.setattr(direct.DirectSteps, "_find_params", lambda *x: [find(*x)[0], 0])
    with pytest.raises(AuditError, match="logged arguments at log:551"):
        validate("meter.spec", uses(*[0] * 550, 7, *[0] * 60), audit=0.0001)


@pytest.mark.parametrize(
    ("spec", "per"), [("meter.spec", None), ("meter.spec", "Flat"), ("Meter.tla", None)]
)
def test_steps_that_are_not_those_of_the_rule_are_stopped(spec, per, plant):
    plant(PlanRunner, "_run_rounds", "range(rounds)", "range(1)")
    binding = BINDING.replace("Use(", "Use{2}(")
    assert_stopped("not those of the rule at log:1", spec, uses(1), binding, per=per)


def test_a_watcher_stops_a_step_with_other_arguments(plant):
    plant(WatchedModel, "steps", "dict(reported.arguments)", "dict(reported.arguments, n=1)")
    with pytest.raises(AuditError):
        spectrace.watch("meter.spec").did("Use", "a", 7)


def test_a_step_that_the_module_lacks_is_stopped(plant):
    plant(DirectSteps, "take", "call, *state.values(),", "call,")  # a cache that ignores the state
    assert_stopped("Use is no such step at log:2", "Meter.tla", uses(2, 2))


def test_a_message_that_is_received_twice_is_stopped(monkeypatch):
    Path("bell.spec").write_text(
        "protocol bell\nnetwork bag\nmessage Ring\nsingle process Door\n"
        "    action Press\n        send Ring\n    on Ring\n        require true\n"
    )
    binding = """send = { each = "get(sent, [])", id = "it.id" }
receive = { when = "has(id)", message = "missing", id = "id" }
message.Ring.when = "true"
event = [{ when = "has(sent)", do = "Press" }]
"""
    lines = [{"sent": [{"id": 1}]}, {"id": 1}, {"id": 1}]
    assert validate("bell.spec", lines, binding).verdict == "reject"
    monkeypatch.setattr(Delivery, "gone", lambda *_: direct.MISSING)
    assert_stopped("not in the network at log:3", "bell.spec", lines, binding)


def test_a_long_log_is_audited_in_part_and_in_its_last_state(blind):
    lines = uses(*[0] * 300)
    result = validate("meter.spec", lines, audit=0.001)
    assert 0 < result.audit.steps < 50 and not result.audit.complete
    assert "of 300 steps, and on the last state" in "\n".join(result.verbose())
    assert validate("meter.spec", lines, audit="full").audit.steps == 300
    with pytest.raises(AuditError, match="in the last state"):
        validate("meter.spec", lines + uses(7), audit=0.001)


def test_a_property_that_is_too_costly_is_named():
    result = validate("meter.spec", [{"flat": f"f{n}", "n": 1} for n in range(200)], audit=0.0003)
    assert result.audit.skipped == ["Fair"] and result.audit.last_state
    assert "(without Fair)" in "\n".join(result.verbose())


@pytest.mark.slow
def test_the_trails_of_candidates_that_never_merge_are_cut():
    result = validate("meter.spec", [{"flat": "a"}, *uses(*[0] * 1000)], audit=0.001)
    assert result.result.explanations == 9 and result.audit.total_steps == 1001
    assert max(len(config.trail.unwind()) for config in result.result.search.frontier) < 520


@pytest.mark.slow
def test_a_short_log_is_replayed_in_full():
    lines = [{"flat": f"f{n % 90}", "n": 1} for n in range(501)]
    assert validate("meter.spec", lines[:500]).audit.complete
    assert 500 < validate("meter.spec", lines + uses(*[0] * 300)).audit.steps < 700


def test_steps_and_properties_over_huge_types_are_audited(blind):
    Path("ids.spec").write_text(
        "protocol ids\ntype Id = 0..1000000000000\nvar uses: map Id -> 0..9 = {i: 0 for i in Id}\n"
        "action Use(n: Id)\n    require n + 1 in Id and len({i for i in Id if uses[i] != 0}) < 9\n"
        "    uses[n] += 1\ninvariant Once: forall i: Id. uses[i] != 0 implies uses[i] == 1\n"
    )
    binding = 'event = [{ do = "Use(n = n)" }]'
    assert validate("ids.spec", uses(5, 10**9), binding).audit.complete
    assert_stopped("Once is false at log:3", "ids.spec", uses(10**9, 5, 10**9), binding)
    assert "n + 1 in Id" in str(validate("ids.spec", uses(10**12), binding))  # `Id` is not listed
