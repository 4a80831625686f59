"""`test`, `simulate`, `show`, `fmt`, `new`, `export`: what they do besides printing."""

from __future__ import annotations

import json
import re
from pathlib import Path
from xml.etree import ElementTree

import pytest

import spectrace
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.report.expectations import find_mismatches
from spectrace.core.report.named_values import strip_names
from spectrace.core.spec.typed.model import Count, Expect


def rows(found):
    return {(r["spec"], r["instance"]): r for r in found.json["instances"]}


# ── test ──


def test_every_instance_against_its_expectation(cli):
    outcome = cli("test", "wrong.spec", "lock.spec", "--json")
    assert outcome.code == 1 and outcome.json["ok"] is False
    got = rows(outcome)
    assert {k: r["status"] for k, r in got.items()} == {
        ("wrong", "good"): "ok",
        ("wrong", "mistaken"): "FAIL",
        ("wrong", "costly"): "skipped",
        ("lock", "two"): "ok",
        ("lock", "careless"): "ok",
    }
    assert got["wrong", "mistaken"]["problems"] == ["expected `holds`, got `violates Zero`"]


def test_slow_instances_on_request(cli):
    assert rows(cli("test", "wrong.spec", "--slow", "--json"))["wrong", "costly"]["status"] == "ok"


@pytest.mark.slow
def test_a_folder_of_specs(cli):
    specs = {s for s, _ in rows(cli("test", ".", "--json"))}
    assert {"lock", "stuck", "counter"} <= specs


def test_a_spec_that_is_wrong_is_a_failure(cli):
    outcome = cli("test", "broken.spec", "lock.spec", "--json")
    assert outcome.code == 1
    assert [r["status"] for r in outcome.json["instances"]] == ["FAIL", "ok", "ok"]
    assert "broken.spec:6: unknown name `y`" in outcome.json["instances"][0]["problems"][0]


@pytest.mark.slow
def test_states_are_counted_without_symmetry_and_orbits_with_it(cli, tmp_path):
    spec = tmp_path / "both.spec"
    text = (
        Path("../../../specs/two_phase_commit/two_phase_commit.spec")
        .read_text()
        .split("instance ")[0]
    )
    text = re.sub(r"liveness .*\n", "", text)  # no fairness is declared here
    spec.write_text(
        text
        + 'instance five: RM = 5\n    not_checked "fairness of atomic_commit"\n    expect holds, states 8832, orbits 314\n'
    )
    outcome = cli("test", spec, "--json")
    assert outcome.code == 0, outcome.out
    (row,) = outcome.json["instances"]
    assert (row["states"], row["orbits"]) == (8832, 314)
    spec.write_text(text + "instance five: RM = 5\n    expect holds, orbits 313\n")
    assert "expected orbits 313, got 314" in cli("test", spec).out


@pytest.mark.verdict
def test_why_an_instance_has_no_verdict(cli, tmp_path):
    spec = tmp_path / "s.spec"
    text = (
        "protocol s\nvar x: 0..3 = 0\naction A\n    x := 1\nterminal: true\ninstance one:\n"
        "    bound x > 0\n"
    )
    spec.write_text(text)
    outcome = cli("test", spec)
    assert outcome.code == 1 and "the bound excludes every initial state" in outcome.out
    spec.write_text(text.replace("terminal", "assume 1 > 2\nterminal"))
    assert "1 > 2" in cli("test", spec).out and "holds" not in cli("test", spec).out.splitlines()[0]


def test_junit(cli, tmp_path):
    report = tmp_path / "junit.xml"
    cli("test", "wrong.spec", "--junit", report)
    (suite,) = ElementTree.parse(report).getroot()
    assert (suite.get("tests"), suite.get("failures"), suite.get("skipped")) == ("3", "1", "1")
    failure = suite.find("testcase[@name='mistaken']/failure")
    assert failure is not None and "expected `holds`" in failure.get("message", "")


ENDLESS = """protocol endless
param limit: int
var x: 0..10^9 = 0
var y: 0..10^9 = 0
var s: 0..3 in {len(a) for a in subsets(range(0, limit - 9)) if len(a) == 1}
action Right
    x := x + 1
action Up
    y := y + 1
invariant Small: x < limit
instance quick: limit = 10
    expect violates Small
instance large: limit = 2000000000
""".replace("10^9", str(10**9))


@pytest.mark.mostly_slow(every=6)
@pytest.mark.parametrize(
    ("limit", "why"),
    [(("--time-limit", "1s"), "time limit"), (("--max-memory", "20M"), "memory limit")],
    ids=["time", "memory"],
)
@pytest.mark.parametrize("where", ["states", "initial values"])
def test_limits_apply_to_each_instance(cli, tmp_path, limit, why, where):
    lines = ENDLESS.splitlines(keepends=True)
    spec = tmp_path / "endless.spec"
    report = tmp_path / "junit.xml"
    spec.write_text(
        "".join(x for x in lines if where == "initial values" or not x.startswith("var s"))
    )
    outcome = cli("test", spec, *limit, "--junit", report, "--json")
    quick, large = outcome.json["instances"]
    assert outcome.code == 20 and outcome.json["ok"] is False
    assert quick["status"] == "ok" and (large["status"], large["found"]) == ("unknown", "unknown")
    assert why in large["problems"][0] and "expected" not in large["problems"][0]
    (suite,) = ElementTree.parse(report).getroot()
    assert (suite.get("failures"), suite.get("errors")) == ("0", "1")


@pytest.mark.parametrize(
    ("expect", "result", "wrong"),
    [
        (Expect("holds"), Result(Verdict.HOLDS), 0),
        (Expect("holds"), Result(Verdict.UNKNOWN), 1),
        (Expect("violates", "P"), Result(Verdict.VIOLATED, "P"), 0),
        (Expect("violates", "P"), Result(Verdict.VIOLATED, "Q"), 1),
        (Expect("deadlock"), Result(Verdict.DEADLOCK), 0),
        (Expect("fault"), Result(Verdict.SPEC_FAULT), 0),
        (Expect("holds", None, {"states": Count(5)}), Result(Verdict.HOLDS, distinct_states=4), 1),
        (
            Expect("holds", None, {"states": Count(5)}),
            Result(Verdict.HOLDS, distinct_states=4, symmetry=True),
            0,
        ),
        (
            Expect("holds", None, {"orbits": Count(5)}),
            Result(Verdict.HOLDS, distinct_states=4, symmetry=True),
            1,
        ),
        (Expect("holds", None, {"depth": Count(5)}), Result(Verdict.HOLDS, depth=4), 1),
        (Expect("holds", None, {"transitions": Count(5)}), Result(Verdict.HOLDS, transitions=5), 0),
    ],
)
def test_expectations(expect, result, wrong):
    assert len(find_mismatches(expect, result)) == wrong


# ── simulate ──


def test_the_same_seed_gives_the_same_walks(cli):
    one, two = (
        cli("simulate", "lock.spec", "-i", "careless", "--seed", 9, "--json").json for _ in range(2)
    )
    assert one.pop("seconds") and two.pop("seconds")
    assert one == two
    assert one["verdict"] == "violated" and one["reason"]["property"] == "Exclusive"


def test_walks_are_behaviours(cli):
    instance = spectrace.bind("shapes.spec")
    simulation = spectrace.simulate(instance, traces=3, depth=12, seed=1)
    from spectrace.core.spec.semantics.interpreter import successors

    for trace in map(strip_names, simulation.traces):
        before = trace.initial
        for step in trace.steps:
            (action,) = [
                a for a in instance.actions if (a.name, a.process) == (step.action, step.process)
            ]
            assert step.state in [o.state for o in successors(instance, action, before)]
            before = step.state


@pytest.mark.slow
def test_a_shown_walk_has_no_loops(cli):
    instance = spectrace.bind("lock.spec", "careless")
    for seed in range(30):
        simulation = spectrace.simulate(instance, traces=50, depth=50, seed=seed)
        shown = simulation.result.trace
        walked = simulation.traces[-1]
        states = [shown.initial, *(s.state for s in shown.steps)]
        assert all(a not in states[:n] for n, a in enumerate(states))
        assert len(shown) <= len(walked) and simulation.result.property == "Exclusive"


def test_walks_as_files(cli, tmp_path):
    outcome = cli(
        "simulate",
        "lock.spec",
        "--traces",
        3,
        "--depth",
        5,
        "-o",
        tmp_path / "walk.itf.json",
        "--json",
    )
    assert [Path(f).name for f in outcome.json["files"]] == [
        "walk-1.itf.json",
        "walk-2.itf.json",
        "walk-3.itf.json",
    ]
    wrong = cli(
        "simulate",
        "lock.spec",
        "-i",
        "careless",
        "--seed",
        1,
        "-o",
        tmp_path / "bad.itf.json",
        "--json",
    )
    assert [Path(f).name for f in wrong.json["files"]] == ["bad.itf.json"]
    assert len(json.loads((tmp_path / "bad.itf.json").read_text())["states"]) == len(
        wrong.json["trace"]
    )


# ── export and show ──


def test_counterexample_witness_and_longest_behaviour_as_itf(cli, tmp_path):
    def length(*args):
        file = tmp_path / "t.itf.json"
        assert cli("export", *args, "--to", "itf", "-o", file).code == 0
        return len(json.loads(file.read_text())["states"]) - 1

    assert length("lock.spec", "-i", "careless") == 6
    assert length("lock.spec", "--witness", "Held") == 3
    assert length("lock.spec") == cli("check", "lock.spec", "--json").json["depth"]


def test_the_graph_has_every_state_and_step(cli):
    found = cli("export", "unreachable.spec", "--to", "dot").out
    assert found.count("label=") == 3 + 4
    assert 's0 -> s1 [label="Up"]' in found and 's1 -> s0 [label="Down"]' in found


def test_the_graph_has_distinct_labels_and_marks_violations(cli):
    found = cli("export", "tokens.spec", "-i", "again", "--to", "dot").out
    labels = re.findall(r'(?m)^  s\d+ \[label="([^"]*)"', found)
    assert len(set(labels)) == len(labels) and any("in the network: " in x for x in labels)
    red = [x for x in found.splitlines() if "color=red" in x]
    assert [x.split("[")[0].strip() for x in red] == [
        "s0 -> s1",
        "s1 -> s3",
        "s3 -> s4",
        "s4 -> s3",
    ]
    assert ["violates Once" in x for x in red] == [False, False, True, True]


@pytest.mark.slow
def test_a_graph_too_large_to_draw_is_refused(cli):
    outcome = cli("export", "two_phase_commit", "-D", "RM=7", "--to", "dot")
    assert outcome.code == 1 and "more than 20,000 states" in outcome.err and "-D" in outcome.err


def test_export_without_a_counterexample_or_with_an_unknown_witness(cli):
    assert cli("export", "unreachable.spec", "--to", "itf").code == 0
    assert cli("export", "stuck.spec", "--to", "dot", "--witness", "X").code == 1


def test_tla(cli, tmp_path):
    outcome = cli("export", "lock.spec", "--to", "tla", "-o", tmp_path / "out", "--json")
    assert sorted(Path(f).name for f in outcome.json["written"]) == ["lock.cfg", "lock.tla"]
    assert "MODULE lock" in (tmp_path / "out" / "lock.tla").read_text()


def test_show_says_who_sends_what_to_whom(cli):
    data = cli("show", "lock.spec", "--json").json
    assert {(s["from"], s["message"], s["to"]) for s in data["sends"]} == {
        ("Client", "Ask", "Server"),
        ("Server", "Grant", "Client"),
        ("Client", "Done", "Server"),
    }


# ── new and fmt ──


@pytest.mark.slow
def test_the_starter_spec_works(cli, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert cli("new", "my_lock").code == 0
    data = cli("check", "my_lock.spec", "--json").json
    assert (data["spec"], data["verdict"], data["warnings"]) == ("my_lock", "holds", [])
    assert cli("test", "my_lock.spec").code == 0


def test_the_hint_in_the_starter_spec_is_true(cli, tmp_path):
    from spectrace.core.authoring.templates import TEXT

    spec = tmp_path / "careless.spec"
    spec.write_text(
        "".join(line for line in TEXT.splitlines(True) if "require owner == none" not in line)
    )
    assert cli("check", spec).code == 12


def test_fmt(cli, tmp_path):
    spec = tmp_path / "untidy.spec"
    spec.write_text(
        "protocol untidy\nvar x : 0..3=0\naction Up\n  x:=(x+1)%4\ninvariant Small : x<=3\n"
        "instance one:\n"
    )
    assert cli("fmt", spec, "--check").code == 1
    before = spec.read_text()
    assert cli("fmt", spec, "-o", tmp_path / "tidy.spec").code == 0
    assert spec.read_text() == before
    assert cli("fmt", spec).code == 0
    assert spec.read_text() == (tmp_path / "tidy.spec").read_text() != before
    assert cli("fmt", spec, "--check").code == 0
    assert cli("check", spec).code == 0


def test_fmt_leaves_an_unparsable_file_unchanged(cli, tmp_path):
    spec = tmp_path / "torn.spec"
    spec.write_text("protocol torn\nvar x: 0..3 = (0\n")
    assert cli("fmt", spec).code == 2
    assert spec.read_text() == "protocol torn\nvar x: 0..3 = (0\n"


# ── what -v adds, and where a failure is ──


def test_a_failing_case_has_a_location_and_only_verbose_rows_have_times(cli):
    plain = cli("test", "wrong.spec").out
    assert "--> wrong.spec:10\n" in plain
    assert re.match(r"ok +wrong · good +violates Zero", plain)
    assert re.match(r"ok +wrong · good +\S+ s +violates Zero", cli("test", "wrong.spec", "-v").out)


def test_an_unexpected_scenario_has_a_location(cli, tmp_path: Path):
    spec = tmp_path / "up.spec"
    spec.write_text(
        "protocol up\nvar x: 0..1 = 0\naction Up\n    require x < 1\n    x += 1\n"
        "scenario Once\n    Up\nscenario Twice\n    Up\n    Up\n"
    )
    outcome = cli("scenario", spec)
    assert outcome.code == 12 and "up.spec:8\n" in outcome.out
    assert outcome.out.endswith("1 of 2 scenarios as declared\n")
    assert "explored" not in outcome.out and "explored" in cli("scenario", spec, "-v").out


def test_walks_say_what_they_leave_out(cli):
    arguments = ["simulate", "lock.spec", "--traces", "1", "--no-deadlock"]
    assert "not checked (intended): deadlock" in cli(*arguments).out
    assert "careful = true" in cli(*arguments, "-v").out
