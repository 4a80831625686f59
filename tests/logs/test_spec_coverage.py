"""The actions and branches that were never exercised."""

import json
import random

import pytest

import spectrace
from spectrace.cli import run
from spectrace.core.engines.python.branches import number_branches
from spectrace.core.report.coverage import SpecCoverage
from spectrace.core.spec.semantics import interpreter
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import statements

SPEC = """\
protocol shop
param strict: bool = false
var stock: 0..3 = 1
var sold: bool = false
action Sell(n: 0..3)
    if n > stock
        stock := 0    # <b>sold out</b>
    elif n == 0
        sold := false
    else
        stock -= n
        if stock == 0
            sold := true
    if strict
        sold := true
action Refill
    stock := 3
action Audit
    require strict
"""
BINDING = (
    '[names]\nn = "int = n"\n[after]\nstock = "stock"\n[[event]]\nwhen = "true"\ndo = "Sell"\n'
)


@pytest.fixture
def shop(tmp_path):
    def write(*rows):
        (tmp_path / "shop.spec").write_text(SPEC)
        (tmp_path / "binding.toml").write_text(BINDING)
        (tmp_path / "log.ndjson").write_text("".join(json.dumps(row) + "\n" for row in rows))
        return str(tmp_path / "shop.spec"), str(tmp_path / "log.ndjson")

    return write


def test_the_gaps_are_listed_by_line(shop):
    result = spectrace.validate(*shop({"n": 1, "stock": 0}))
    assert result.never_taken == [
        "Sell, line 7: stock := 0",
        "Sell, line 9: sold := false",
        "Sell, line 12: `stock == 0` was never false",
        "Refill",
    ]
    data = result.data()["coverage"]["spec"]
    assert [
        data[f"{what}_{n}"] for what in ("actions", "branches") for n in ("taken", "total")
    ] == [1, 2, 2, 5]


def test_a_step_that_was_only_tried_does_not_count(shop):
    result = spectrace.validate(*shop({"stock": 1}))  # only n = 0 leaves the stock alone
    assert result.never_taken == ["Sell, line 7: stock := 0", "Sell, line 11: stock -= n", "Refill"]


def test_the_page_marks_the_source(shop, tmp_path, capsys):
    page = tmp_path / "coverage.html"
    assert run(["validate", *shop({"n": 1}), "--coverage", "--coverage-html", str(page)]) == 20
    assert "coverage of the spec: 1 of 2 actions, 2 of 5 branches" in capsys.readouterr().out
    lines = [line for line in page.read_text().split("\n") if line.startswith('<div class="line')]
    assert [n for n, line in enumerate(lines, 1) if "missed" in line] == [7, 9, 16, 17]
    assert [n for n, line in enumerate(lines, 1) if "partial" in line] == [12]
    assert "&lt;b&gt;sold out" in lines[6]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["raft", "zab", "two_phase_commit"])
def test_the_branches_are_those_that_the_interpreter_takes(name, monkeypatch):
    instance = spectrace.bind(name)
    bits = number_branches(instance)
    conditions = {
        id(s.cond): bits[s.span]
        for action in instance.actions
        for s in statements(action.body)
        if isinstance(s, ir.IfStmt) and s.span in bits and not isinstance(s.cond, ir.Const)
    }
    evaluate = interpreter.evaluate
    seen = []

    def record_condition(e, env, scope):
        value = evaluate(e, env, scope)
        if id(e) in conditions:
            seen.append(conditions[id(e)][not value])
        return value

    monkeypatch.setattr(interpreter, "evaluate", record_condition)
    rng = random.Random(name)
    state = next(initial_states(instance))
    for _ in range(25):
        steps = [
            (a, o)
            for a in instance.actions
            for o in interpreter.successors(instance, a, state)
            if o.state
        ]
        if not steps:
            break
        action, outcome = rng.choice(steps)
        seen.clear()
        list(interpreter.successors(instance, action, state))
        coverage = SpecCoverage(instance)
        coverage.record(action, state, dict(outcome.choices), outcome.received)
        taken = {bit for pair in conditions.values() for bit in pair if coverage.branches & bit}
        assert (
            taken == set(seen)
            if sum(a is action for a, _ in steps) == len(seen) == 1
            else taken <= set(seen)
        )
        assert action.name not in coverage.never_taken
        state = outcome.state
