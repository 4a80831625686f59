"""Scenarios, graphs, outlines, traces and sweeps of a TLA+ module, against a model in Python."""

import json
import random
from pathlib import Path

import pytest

import spectrace

MODULE = r"""---- MODULE Dial ----
EXTENDS Integers
CONSTANT Top
VARIABLE x
Init == x \in {0, 1}
Add(n) == x < Top /\ x' = x + n
Halve == x > 1 /\ x % 2 = 0 /\ x' = x \div 2
Next == (\E n \in {2, 3} : Add(n)) \/ Halve
Small == x <= Top
NotFive == x # 5
====
"""
TOP = 8


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("Dial.tla").write_text(MODULE)
    config = f"INIT Init\nNEXT Next\nCONSTANT Top = {TOP}\nCONSTRAINT Small\n"
    Path("Dial.cfg").write_text(config)
    Path("DialFive.cfg").write_text(config + "INVARIANT NotFive\n")


def list_steps(x):
    steps = [(f"Add({n})", x + n) for n in (2, 3) if x < TOP]
    if x > 1 and x % 2 == 0:
        steps.append(("Halve", x // 2))
    return [(label, y) for label, y in steps if y <= TOP]


def find_shortest(lines):
    """The length of a shortest trace that follows the lines; None if there is none."""
    distances = {0: 0, 1: 0}
    for line in lines:
        if line.startswith("expect"):
            distances = {x: n for x, n in distances.items() if x == int(line.split()[-1])}
            continue
        reached = dict(distances) if line == "..." else {}
        for _ in range(TOP if line == "..." else 1):
            for x, n in list((reached if line == "..." else distances).items()):
                for label, y in list_steps(x):
                    if line == "..." or label.startswith(line):
                        reached[y] = min(n + 1, reached.get(y, n + 1))
        distances = reached
    return min(distances.values(), default=None)


@pytest.mark.verdict
@pytest.mark.slow
def test_random_scenarios_agree_with_brute_force():
    rng = random.Random(1)
    choices = ["Add(2)", "Add(3)", "Add", "Halve", "...", "expect x = 4", "expect x = 7"]
    verdicts = set()
    for _ in range(60):
        lines = rng.choices(choices, k=rng.randint(1, 5))
        result = spectrace.scenario("Dial.tla", lines)
        shortest = find_shortest(lines)
        assert result.verdict == ("impossible" if shortest is None else "possible"), lines
        assert shortest in (None, len(result.trace)), lines
        verdicts.add(result.verdict)
    assert len(verdicts) == 2


def test_a_printed_counterexample_is_a_scenario():
    found = spectrace.check("Dial.tla", "DialFive")
    result = spectrace.scenario("Dial.tla", str(found), "DialFive")
    assert result.verdict == "possible"
    assert result.data()["scenarios"][0]["violations"][0]["property"] == "NotFive"
    assert result.trace[-1].state == {"x": 5}


def test_a_scenario_says_what_blocks_it_and_stops_at_limits():
    assert "`x > 1` is false" in str(spectrace.scenario("Dial.tla", "Halve"))
    assert spectrace.scenario("Dial.tla", "...\nexpect x < 0", max_states=3).verdict == "unknown"
    with pytest.raises(spectrace.UsageError, match="no step") as caught:
        spectrace.scenario("Dial.tla", "Halv")
    assert "Halve" in caught.value.hint


def test_a_scenario_reports_an_invariant_without_a_value():
    Path("Dial.tla").write_text(MODULE.replace("x # 5", "<<TRUE, TRUE>>[x + 1]"))
    with pytest.raises(spectrace.UsageError, match=r"Dial\.tla:10"):
        spectrace.scenario("Dial.tla", "Add(2)", "DialFive")


def test_a_scenario_can_name_model_values():
    body = r"CONSTANT C VARIABLE s Init == s = {} Next == \E c \in C : s' = {c}"
    Path("M.tla").write_text(f"---- MODULE M ----\n{body}\n====\n")
    Path("M.cfg").write_text("INIT Init NEXT Next CONSTANT C = {c1, c2, s}")
    for condition, verdict in [
        ("s = {c2}", "possible"),
        ("s = {c1, c2}", "impossible"),
        (r"\E c1 \in s : c1 = c2", "possible"),
        ("FALSE", "impossible"),
    ]:
        assert spectrace.scenario("M.tla", ["Next", f"expect {condition}"]).verdict == verdict


def test_the_graph_has_every_step_and_marks_the_violation():
    dot = spectrace.export("Dial.tla", "dot", config="DialFive.cfg").text
    steps = {(x, y) for x in range(TOP + 1) for _, y in list_steps(x)}
    assert dot.count(" -> ") == len(steps)
    assert dot.count("violates NotFive") == 1


def test_an_exported_counterexample_can_be_shown_and_explored():
    spectrace.export("Dial.tla", "itf", "DialFive", output="five.itf.json")
    assert "NotFive" in json.loads(Path("five.itf.json").read_text())["#meta"]["why"][0]
    assert len(spectrace.show("five.itf.json").data()["states"]) == 3
    assert spectrace.explorer("Dial.tla", start="five.itf.json").state == {"x": 5}


def test_an_exported_lasso_has_its_loop():
    fair = "Spec == Init /\\ [][Next]_x /\\ WF_x(Next)\nEnds == <>(x > Top)\n===="
    Path("Dial.tla").write_text(MODULE.replace("====", fair).replace("x + n", "(x + n) % Top"))
    Path("Dial.cfg").write_text(f"SPECIFICATION Spec CONSTANT Top = {TOP} PROPERTY Ends")
    trace = spectrace.check("Dial.tla").trace
    Path("lasso.itf.json").write_text(spectrace.export("Dial.tla", "itf").text)
    itf = json.loads(Path("lasso.itf.json").read_text())
    assert itf["loop"] == trace.loop < len(trace) == len(itf["states"])
    ending = f"then back to state {trace.loop}, and repeat forever"
    assert ending in spectrace.show("lasso.itf.json").lines()
    assert len(spectrace.explorer("Dial.tla", start="lasso.itf.json")) == len(trace)


def test_the_outline_has_the_declarations():
    outline = spectrace.show("Dial.tla", config="DialFive.cfg")
    lines = [line.strip() for line in outline.lines()]
    assert {"Top = 8", "var x", "action Add(n)", "invariant NotFive"} <= set(lines)


@pytest.mark.slow
def test_a_sweep_varies_configurations_and_constants_and_notices_an_edit():
    plan = 'measure = ["states"]\n[[run]]\nspec = "Dial.tla"\ninstance = "*"\ndeadlock = false\n'
    Path("plan.toml").write_text(plan + "sizes = { Top = [3, 6] }\n")
    rows = spectrace.sweep("plan.toml", jobs=1)
    found = {(row["instance"], row["Top"]): row["verdict"] for row in rows}
    assert found == {
        ("Dial", 3): "holds",
        ("Dial", 6): "holds",
        ("DialFive", 3): "violated",  # the invariant is checked one step beyond the constraint
        ("DialFive", 6): "violated",
    }
    assert spectrace.sweep("plan.toml", jobs=1).ran == 0
    Path("DialFive.cfg").write_text(Path("Dial.cfg").read_text())
    assert {row["verdict"] for row in spectrace.sweep("plan.toml", jobs=1)} == {"holds"}
