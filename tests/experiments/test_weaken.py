"""`spectrace weaken`: changes of a spec, and which of them no property notices."""

from __future__ import annotations

import re
from pathlib import Path
from textwrap import dedent

import pytest
from shipped import load

import spectrace
from spectrace.core.base.source import Source
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.engines.results import Limits, Result
from spectrace.core.sizing.widening import has_overflowed
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.instantiate.sizes import find_declaration
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.instance import Instance
from spectrace.experiments.mutants.changes import KINDS, generate_mutants
from spectrace.experiments.mutants.trials import MutantRunner

ROOT = Path(__file__).parents[2]
GATE = """protocol gate
var coins: 0..3 = 0
var open: bool = false

action Pay
    require coins < 2
    coins := min(coins + 1, 3)
    open := true

action Pass
    require open
    open := false

terminal: true
invariant Paid: open implies coins > 0
reachable Open: open
instance gate:
instance closed:
    bound not open
"""
EVERYTHING = """protocol everything
sort Node
quorum Most of Node
quorum Any(q) of Node where len(q) >= 1 meets Most
def few(n: 0..2) = n <= 0 and n != 2
def fewer(n: 0..2) = few(n) and n < 2
network set
message Vote(by: Node)

process Node
    durable count: 0..1 = 0
    var seen: set[Node] = {}

    on restart
        if count > 0
            seen := {self}

    action Up
        require seen == {} and fewer(count)
        count += 1
        send Vote(self)

    action Down(q: Most)
        require self in q and seen in Most and len(seen) * 2 > 2
        choose n in {0, 1} where n < count
        count := min(n, 1)
        for x in q
            seen -= {x}

    on Vote(by)
        if by != self
            seen += {by}
        else
            seen := {self}

terminal: true
invariant Small: forall n: Node. len(seen[n]) <= 2
reachable Few: exists n: Node. few(count[n]) and seen[n] != {}
instance two: Node = 2, fault crash(Node) <= 1
"""


def test_what_no_property_notices(cli, tmp_path: Path) -> None:
    (tmp_path / "gate.spec").write_text(GATE)
    data = cli("weaken", tmp_path / "gate.spec", "--json").json
    assert [(c["line"], c["change"], c["more"]) for c in data["unnoticed_changes"]] == [
        (6, "without `require coins < 2`", True),
        (6, "`coins <= 2` instead of `coins < 2`", True),
        (7, "`max` instead of `min(coins + 1, 3)`", True),
        (12, "without `open := false`", False),
    ]
    assert data["unnoticed_changes"][0]["steps"] == ["Pay", "Pay", "Pay"]
    # same: `require open` only forbids a no-op
    assert (data["changes"], data["noticed"], data["same"]) == (8, 3, 1)
    assert data["properties"] == [
        {"name": "Paid", "notices": 1, "alone": 1},
        {"name": "Open", "notices": 2, "alone": 2},
    ]
    text = cli("weaken", tmp_path / "gate.spec", "--kinds", "require").out
    assert "gate.spec:6  Pay: without `require coins < 2`" in text and "open := false" not in text


def test_what_cannot_be_weakened(cli, tmp_path: Path) -> None:
    (tmp_path / "gate.spec").write_text(GATE)
    outcome = cli("weaken", tmp_path / "gate.spec", "-i", "closed")
    assert outcome.code == 1 and "does not hold (Open)" in outcome.err
    assert "condition" in cli("weaken", tmp_path / "gate.spec", "--kinds", "conditions").err
    assert "more than 2 states" in cli("weaken", tmp_path / "gate.spec", "--max-states", 2).err
    outcome = cli("weaken", "paxos", "--time-limit", "1ms")
    assert outcome.code == 20


def states(instance: Instance) -> tuple[Result, set[object]]:
    """The result of the reference engine, and the states that it finds."""
    explorer = ReferenceSearch(instance, Limits(max_states=2000))
    return explorer.run(), {*explorer.states}


@pytest.mark.slow
def test_the_example_of_the_guide() -> None:
    """The spec of the guide, and the properties that the guide adds to it."""
    guide = (ROOT / "docs/how-to/weaken.md").read_text(encoding="utf-8")
    (text,) = re.findall(r"^protocol two_phase_commit\n.*?(?=```)", guide, flags=re.M | re.S)
    more = re.findall(r"^(?:step|reachable) .*\n", guide.partition(text)[2], flags=re.M)
    told = re.findall(r"^  two_phase_commit.spec:(\d+)  \w+: ([^:]*): (.*)$", guide, flags=re.M)
    for added, expected in (([], told), (more, [x for x in told if x[1] == "on Prepared"])):
        spec = dedent(text + "\n" + "".join(added)).lstrip()
        edits = [
            (t.change, t.change.edit)
            for t in spectrace.weaken(load_model(Source("commit.spec", spec))).unnoticed
        ]
        assert [
            (str(e.span.line), c.where.partition(": ")[2], e.text) for c, e in edits
        ] == expected


SMALL = ("mutex", "peterson", "lock_server", "chang_roberts", "alternating_bit")
ALL = [pytest.param(name, 1, marks=pytest.mark.slow) for name in ("everything", *SMALL)]


@pytest.mark.verdict
@pytest.mark.parametrize(("name", "step"), [("everything", 4), *ALL])
def test_changes_get_the_verdict_of_the_reference_interpreter(name: str, step: int) -> None:
    """The reference engine explores the changed specs from scratch: all of them, or every fourth if
    `step` is 4.
    """
    spec = load_model(Source("everything.spec", EVERYTHING)) if name == "everything" else load(name)
    instance = bind(spec)
    _, known = states(instance)
    trials = MutantRunner(instance, {}, True, 2000, None)
    todo = generate_mutants(spec, find_declaration(spec, None))
    assert name != "everything" or {c.edit.kind for c in todo} == {*KINDS}
    assert name != "everything" or "`len(seen) * 2 > 2` with one member fewer" in {
        c.edit.text for c in todo
    }
    scenarios = {scenario.name for scenario in spec.scenarios}
    for change in todo[::step]:
        trial = trials.run(change)
        if trial.by == ["assumption"]:
            continue
        if trial.by and scenarios.issuperset(trial.by):
            continue  # the reference search checks no scenarios
        result, found = states(bind(change.model))
        if result.verdict == "unknown":  # too large for the reference interpreter
            continue
        # a size that the spec leaves out was outgrown, which no property has noticed
        if has_overflowed(result):
            assert trial.verdict == "undecided", change.edit
            continue
        assert (trial.verdict == "noticed") == (result.verdict != "holds"), change.edit
        if result.verdict == "violated":
            assert result.property in trial.by
        if result.verdict == "holds" and instance.bound is None:
            assert (trial.more, trial.less) == (bool(found - known), bool(known - found)), (
                change.edit
            )


def test_only_what_is_in_the_text_is_changed(tmp_path: Path) -> None:
    """Generated guards of `steps` and imported modules are not changed."""
    spec = tmp_path / "p.spec"
    text = (
        "import queue as q\n    Item = Job\n    room = 1\nsteps at\n    while true\n"
        "        action Put\n            q.put(true)\n"
    )
    spec.write_text(
        f"protocol p\ntype Job = bool\n{text}        action Take\n            q.take(true)\n"
        "instance main:\n"
    )
    assert [t.change.edit.text for t in spectrace.weaken(spec).trials] == []


@pytest.mark.slow
@pytest.mark.parametrize("all_instances", [False, True])
def test_a_new_step_between_old_states_comes_first(all_instances: bool, tmp_path: Path) -> None:
    (tmp_path / "dial.spec").write_text(
        "protocol dial\nvar x: 0..2 = 0\n"
        "action Turn(n: 0..2)\n    require n >= x\n    x := n\n"
        "invariant Small: x <= 2\ninstance only: expect holds\n"
    )
    result = spectrace.weaken(tmp_path / "dial.spec", all_instances=all_instances)
    first, *others = result.data()["unnoticed_changes"]
    assert (first["kind"], first["new_steps"], first["more"]) == ("require", True, False)
    assert others and not any(change["new_steps"] for change in others)
