"""The explorer and the reports show each failure, and a saved trace opens as it was."""

from __future__ import annotations

import json
import os
import random
from functools import partial
from pathlib import Path
from unittest.mock import MagicMock, Mock

import pytest
from called import Command

import spectrace
from spectrace.core.base.deadline import TimeLimitExceeded
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.checking.api import check
from spectrace.core.engines.results import Verdict
from spectrace.core.explorer.page import render_view
from spectrace.core.explorer.scenarios import write_scenario
from spectrace.core.explorer.session import Explorer, _read_file
from spectrace.core.report.trace import ItfCodec
from spectrace.core.report.trace.states import cut_trace
from spectrace.core.spec.typed.data import make_identity
from spectrace.core.spec.typed.types import Sort
from spectrace.core.spec.typed.values import Id

TRACES = Path(__file__).parents[2] / "traces"
DIAL = """protocol dial
var n: 0..2 = 0
action Up
    require n < 2
    n += 1
action Rest
    n := n
"""
RING = """protocol ring
var n: 0..2 = 0
fair action Turn
    n := (n + 1) % 2
liveness Ends: eventually n == 2
"""


def list_claims(run: Explorer) -> list[str]:
    """The failures on the page, which the terminal must have too."""
    claims = [failure["claim"] for failure in render_view(run)["failures"]]
    assert set(claims) <= set(run.lines())
    return claims


def reopen(run: Explorer, spec: str, folder: Path) -> Explorer:
    run.save(file := folder / "saved.json")
    again = spectrace.explorer(spec, start=file)
    assert (again.names, again.begin, again.state) == (run.names, run.begin, run.state)
    assert (len(again), again.trace.loop, again.next) == (len(run), run.trace.loop, run.next)
    assert list_claims(again) == list_claims(run)
    return again


def test_a_failed_refinement() -> None:
    run = spectrace.explorer("two_phase_commit", "early").take("TM: DecideCommit")
    assert list_claims(run) == []
    run.take("RM1 receives Commit")
    assert list_claims(run) == ["violated: atomic_commit"]
    assert "has no step like step 2" in str(run) and "violated: atomic_commit" in run.html()
    assert list_claims(run.take("RM2: Prepare")) == ["violated: atomic_commit (at step 2)"]
    assert list_claims(run.back(2).take("RM2: Prepare").take("RM3: Prepare")) == []


@pytest.mark.slow
def test_the_fairness_of_an_abstract_spec(tmp_path: Path) -> None:
    trace = spectrace.check("two_phase_commit", "undecided").trace
    run = spectrace.explorer("two_phase_commit", "undecided", start=trace)
    assert list_claims(run) == ["liveness atomic_commit is false"]
    reopen(run, "two_phase_commit", tmp_path)


@pytest.mark.parametrize(
    ("text", "claim"),
    [
        ("action Split\n    n := 1 // n\n", "evaluation error in Split"),
        ("reachable One: 1 // n == 1\n", "reachable One has no value"),
        ("terminal: 1 // n == 1\n", "condition terminal has no value"),
    ],
)
def test_an_evaluation_error(text: str, claim: str) -> None:
    assert list_claims(spectrace.explorer(DIAL + text)) == [claim]


def test_what_only_a_search_finds(cli: Command, tmp_path: Path) -> None:
    (spec := tmp_path / "dial.spec").write_text(DIAL + "recoverable Zero: n == 0\n")
    assert render_view(spectrace.explorer(spec))["undecided"] == ["Zero"]
    outcome = cli("explore", spec, "--counterexample", "--json")
    assert outcome.code == 0
    (shown,) = outcome.json["properties"]
    assert (shown["name"], shown["holds"]) == ("Zero", False)
    run = spectrace.explorer(spec).take("Up")
    run._note_violation("Zero", shown["why"])
    assert list_claims(reopen(run, str(spec), tmp_path)) == ["violated: Zero"]
    assert list_claims(spectrace.explorer(tmp_path / "saved.json").take(0))
    assert not list_claims(spectrace.explorer(spec, start=tmp_path / "saved.json", step=0))


def test_a_report_has_all_violations() -> None:
    text = DIAL + "invariant Low: n < 1\ninvariant Middle: n < 2\n"
    result = spectrace.check(text, engine="python", every=True)
    for form in ("html", "svg", "mermaid", "plantuml"):
        assert "Low" in result.draw(form) and "Middle" in result.draw(form)


def test_a_report_without_a_verdict_is_no_pass() -> None:
    text = DIAL + "invariant Small: n < 2 or n == 2\n"
    assert 'class="claim bad"' in spectrace.check(text, engine="python", max_states=1).html()
    assert 'class="claim bad"' not in spectrace.check(text, engine="python").html()


def test_a_saved_lasso(tmp_path: Path) -> None:
    run = spectrace.explorer(RING, start=spectrace.check(RING, engine="python").trace)
    assert list_claims(reopen(run, RING, tmp_path)) == ["liveness Ends is false"]
    one_way = RING.replace("    n := (", "    require n == 0\n    n := (")
    assert "loop is left out" in str(spectrace.explorer(one_way, start=tmp_path / "saved.json"))


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("spec", "keywords"),
    [
        ("two_phase_commit", {"start": "early_commit.ndjson"}),
        ("two_phase_commit", {"start": "run_false_guard.ndjson.gz"}),
        ("two_phase_commit", {"instance": "early"}),
        ("paxos", {"start": "own_value.ndjson"}),
        ("two_phase_commit", {"instance": "hasty", "sizes": {"RM": 2}, "faults": "crash"}),
        ("alternating_bit", {"instance": "noise_only"}),
    ],
    ids=["log", "record", "refinement", "messages", "changed", "fifo"],
)
def test_random_steps_are_saved(spec: str, keywords: dict, tmp_path: Path) -> None:
    if "start" in keywords:
        keywords = {"start": TRACES / spec / "rejected" / keywords["start"]}
    run = spectrace.explorer(spec, **keywords)
    rng = random.Random(1)
    for _ in range(2):  # a reopened trace is saved again
        for _ in range(2):
            if run.moves:
                run.take(rng.randrange(len(run.moves)))
        assert spectrace.explorer(spec, **keywords).go(run.choices).state == run.state
        again = reopen(run, spec, tmp_path)
        reopen(again, spec, tmp_path)


def test_identities_of_a_huge_sort_are_read_back() -> None:
    """A cluster's record has such a sort for the data of its clients."""
    instance = spectrace.bind(DIAL)
    codec, sort = ItfCodec(instance), Sort("Key", 1 << 600)
    for identity in (Id("Key", 4), make_identity("Key", ["put", 1])):
        assert codec.decode(sort, codec.encode(sort, identity)) == identity
    with pytest.raises(spectrace.UsageError):
        codec.decode(sort, "Other1")


@pytest.mark.parametrize("steps", [0, 2])
def test_a_scenario_can_be_pasted(steps: int) -> None:
    text = DIAL + "param top: int\ninstance one: top = 1\ninstance two: top = 2\n"
    run = spectrace.explorer(text, "two").go([0] * (steps + 1))
    (scenario,) = spectrace.load(text + write_scenario(run)[0] + "\n").scenarios
    assert scenario.instances == ("two",) and len(scenario.events) == max(steps, 1)


def test_an_edit_is_noticed(tmp_path: Path) -> None:
    (spec := tmp_path / "dial.spec").write_text(DIAL)
    run = spectrace.explorer(spec)
    assert render_view(run)["remarks"] == []
    spec.write_text(DIAL + "invariant Low: n < 1\n")
    assert "has changed" in render_view(run)["remarks"][0] and "has changed" in str(run)


def test_a_goal_may_name_a_property() -> None:
    run = spectrace.explorer(DIAL + "invariant Low: n < 1\nreachable Top: n == 2\n")
    assert run.reach("not Low") and len(run) == 1 and run.reach("Top") and len(run) == 2


def test_handlers_of_one_message_are_told_apart() -> None:
    run = spectrace.explorer("alternating_bit", "noise_only").go([0, 0, 1])
    assert len(set(run.next)) == 1 and len({x["label"] for x in render_view(run)["next"]}) == 2


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "log", ["own_value.ndjson", "received_before_sent.ndjson", "run_altered_message.ndjson.gz"]
)
def test_a_rejected_line_is_in_the_lane_of_its_node(log: str) -> None:
    diagram = spectrace.validate("paxos", TRACES / "paxos" / "rejected" / log).picture()
    assert set(diagram.lanes) <= set(diagram.processes) or log.startswith("run")
    assert diagram.steps[0].label != "None"
    assert log.startswith("run") or '"node":' in diagram.why[1]


@pytest.mark.parametrize(
    ("text", "claims"),
    [
        ("invariant Low: n < 1\n", [[], ["invariant Low is false"], ["invariant Low is false"]]),
        (
            "invariant Moved: n > 0\n",
            [
                ["invariant Moved is false"],
                *[["invariant Moved is false (in the first state)"]] * 2,
            ],
        ),
        ("step Far: n' != 1\n", [[], ["step Far is false"], ["step Far is false (at step 1)"]]),
        ("reachable Top: n == 2\n", [[], [], []]),
    ],
    ids=["invariant", "first state", "step", "goal"],
)
def test_a_failure_stays_listed_along_the_trace(text: str, claims: list[list[str]]) -> None:
    run = spectrace.explorer(DIAL + text)
    assert [list_claims(run.go([0] * n)) for n in (1, 2, 3)] == claims
    assert render_view(run)["undecided"] == []
    assert ("in the state" in run.lines()) == bool(claims[-1])


def test_a_failure_comes_with_its_reason() -> None:
    run = spectrace.explorer(DIAL + "invariant Low: n < 1\n")
    assert [x.why for x in run.properties] == [()]
    assert "n < 1" in "".join(run.take("Up").properties[0].why)


def test_a_deadlock_is_listed() -> None:
    run = spectrace.explorer(DIAL.partition("action Rest")[0])
    assert list_claims(run.take("Up").take("Up")) == ["deadlock"]


def test_another_first_state_has_its_own_failures() -> None:
    run = spectrace.explorer(DIAL.replace("0..2 = 0", "0..2 in {0, 1}") + "invariant Up1: n > 0\n")
    assert list_claims(run.go([0, 0])) == ["invariant Up1 is false (in the first state)"]
    assert list_claims(run.go([1, 0])) == []


def test_what_takes_too_long_is_never_shown_as_true(monkeypatch: pytest.MonkeyPatch) -> None:
    run = spectrace.explorer(DIAL + "invariant Other: n != 1\n").take("Up")
    monkeypatch.setattr(run.presenter, "explain", Mock(side_effect=TimeLimitExceeded))
    assert [(x.holds, x.why) for x in run.properties] == [(None, ("evaluation takes too long",))]
    assert render_view(run.take("Up"))["undecided"] == [
        "the states from step 1 to the last but one"
    ]


@pytest.mark.parametrize(
    ("values", "ending"),
    [
        ([0, 1], {"loop": 0}),
        ([0, 1, 0], {"loop": 0}),
        ([0, 1, 0], {"#meta": {"repeats": 0}}),
    ],
    ids=["without the last step", "with it", "on new connections"],
)
def test_a_lasso_of_another_tool(values: list[int], ending: dict, tmp_path: Path):
    states = [{"n": n} for n in values]
    (file := tmp_path / "t.json").write_text(json.dumps({"vars": ["n"], "states": states} | ending))
    for step in None, len(values):
        run = spectrace.explorer(RING, start=file, step=step)
        assert (len(run), list_claims(run)) == (2, ["liveness Ends is false"])
    for step in range(2):
        run = spectrace.explorer(RING, start=file, step=step)
        assert (len(run), list_claims(run), run.trace.loop) == (step, [], None)


def test_a_saved_lasso_keeps_a_last_step_that_changes_nothing(tmp_path: Path) -> None:
    text = RING.replace("(n + 1) % 2", "n")
    run = spectrace.explorer(text).take("Turn")
    run._close_cycle(0)
    assert len(reopen(run, text, tmp_path)) == 1


def test_a_lasso_leaves_the_other_properties_listed() -> None:
    text = RING + "invariant Low: n < 2\n"
    run = spectrace.explorer(text, start=spectrace.check(text, engine="python").trace)
    assert [(x.name, x.holds) for x in run.properties] == [("Low", True), ("Ends", False)]


def test_a_saved_trace_keeps_the_label_of_each_step(tmp_path: Path) -> None:
    text = DIAL + "action Jump\n    n := 1\n"
    again = reopen(spectrace.explorer(text).take("Jump"), text, tmp_path)
    assert again.labels == ["Jump"]
    document = json.loads(again.itf())
    for meta in 3, {"label": 3}:
        document["states"][1]["#meta"] = meta
        assert spectrace.explorer(text).replay(document).labels == ["Up"]


def test_a_trace_without_its_spec_fails_only_at_its_end(tmp_path: Path) -> None:
    run = spectrace.explorer(DIAL + "invariant Low: n < 2\nreachable Far: n > 2\n").take("Up")
    run.save(tmp_path / "fine.json")
    run.take("Up").save(tmp_path / "failed.json")
    fine, failed = (spectrace.explorer(tmp_path / x) for x in ("fine.json", "failed.json"))
    assert list_claims(fine.take(0)) == [] and fine.next == []
    assert list_claims(failed.take(0)) == []
    assert list_claims(failed.take(0)) == ["violated: as the file says"]


def test_a_saved_trace_opens_in_its_instance_with_its_faults(tmp_path: Path) -> None:
    text = """protocol lamp
param top: int
single process Lamp
    var n: 0..top = 0
    action Up
        require n < top
        n += 1
instance one: top = 1
instance two: top = 2
"""
    (spec := tmp_path / "lamp.spec").write_text(text)
    run = spectrace.explorer(spec, "two", faults="crash").take(0).take(0)
    assert len(reopen(run, str(spec), tmp_path).next) == 1  # only the crash
    assert "faults" not in json.loads(spectrace.explorer(spec).itf())["#meta"]


@pytest.mark.parametrize("name", ["early_commit.ndjson", "run_false_guard.ndjson.gz"])
def test_a_trace_that_was_saved_after_a_log_opens_without_the_log(name: str, tmp_path: Path):
    run = spectrace.explorer("two_phase_commit", start=TRACES / "two_phase_commit/rejected" / name)
    assert "after line" in reopen(run.take(0), "two_phase_commit", tmp_path).begin


@pytest.mark.skipif(not os.path.isdir("/dev/fd"), reason="pipes have no names")
def test_a_log_may_come_through_a_pipe() -> None:
    source, sink = os.pipe()
    os.write(sink, b'{"node": "rm2", "ev": "abort", "state": "aborted"}\n')
    os.close(sink)
    with open(source, "rb"):
        run = spectrace.explorer("two_phase_commit", start=f"/dev/fd/{source}")
    assert run.begin.startswith("after line 1")


def test_a_spec_that_can_no_longer_be_read_has_changed(tmp_path: Path, monkeypatch) -> None:
    (spec := tmp_path / "dial.spec").write_text(DIAL)
    run = spectrace.explorer(spec)
    monkeypatch.setattr(Path, "read_bytes", Mock(side_effect=PermissionError))
    assert "has changed" in str(run)


@pytest.mark.parametrize(
    ("text", "listed"),
    [
        (
            "invariant Low: n < 1\ninvariant Any: n < 2 or n == 2\n",
            [("invariant", "Low", False), ("invariant", "Any", True)],
        ),
        (
            "invariant Any: n < 2 or n == 2\nrecoverable Zero: n == 0\n",
            [("invariant", "Any", True), ("check", "Zero", False)],
        ),
        ("action Split\n    n := 1 // n\n", [("action", "Split", None)]),
    ],
    ids=["invariant", "recoverable", "error"],
)
def test_a_counterexample_shows_its_failure_once(
    text: str, listed: list, cli, tmp_path, monkeypatch
):
    monkeypatch.setattr("spectrace.core.checking.api.check", partial(check, engine="python"))
    (spec := tmp_path / "dial.spec").write_text(DIAL + text)
    shown = cli("explore", spec, "--counterexample", "--json").json["properties"]
    assert [(x["kind"], x["name"], x["holds"]) for x in shown] == listed


def test_a_reported_violation_is_shown_beside_other_failures() -> None:
    run = spectrace.explorer(DIAL + "invariant Low: n < 1\ninvariant Any: n != 2\n").take("Up")
    run._note_violation("Any", ["in a state that a view has hidden"])
    assert [(x.name, x.holds) for x in run.properties] == [("Low", False), ("Any", False)]


@pytest.mark.parametrize("flags", [[], ["--counterexample"]], ids=["start", "counterexample"])
def test_the_page_gets_the_command_that_opens_it_again(
    flags: list[str], cli, tmp_path, monkeypatch
):
    monkeypatch.setattr("spectrace.core.checking.api.check", partial(check, engine="python"))
    monkeypatch.setattr("spectrace.core.explorer.server.ExplorerServer", server := MagicMock())
    server.return_value.__enter__.return_value.address = "address"
    monkeypatch.chdir(tmp_path)
    Path("dial.spec").write_text(DIAL + "invariant Low: n < 1\n")
    assert cli("explore", "dial.spec", "--no-open", *flags).code == 0
    assert server.call_args.args[1].split() == ["spectrace", "explore", "dial.spec", *flags]


TURNS = "protocol turns\nvar n: 0..2 = 0\nfair action Turn\n    n := (n + 1) % 2\n"


@pytest.mark.parametrize(
    ("action", "claims"), [("Rest", ["liveness turns is false"]), ("Turn", [])]
)
def test_a_cycle_is_judged_by_the_fairness_of_an_abstract_spec(action, claims, tmp_path) -> None:
    (tmp_path / "turns.spec").write_text(TURNS)
    text = TURNS.replace("turns", "lazy") + "action Rest\n    n := n\nrefines turns\n"
    (spec := tmp_path / "lazy.spec").write_text(text)
    run = spectrace.explorer(spec).take(action).take(action)
    run._close_cycle(0)
    assert list_claims(run) == claims
    assert [x.holds for x in run.properties if x.name == "turns"] == [not claims]
    assert ("requires `fair Turn`" in str(run)) == bool(claims)


@pytest.mark.parametrize(("word", "names"), [("fair ", ["the fairness of turns"]), ("", [])])
def test_the_fairness_of_an_abstract_spec_is_not_said_to_hold(word, names, tmp_path) -> None:
    (tmp_path / "turns.spec").write_text(TURNS.replace("fair ", word))
    (spec := tmp_path / "lazy.spec").write_text(TURNS.replace("turns", "lazy") + "refines turns\n")
    run = spectrace.explorer(spec).take("Turn")
    assert render_view(run)["undecided"] == names
    assert ("not checked here: the fairness of turns" in run.lines()) == bool(names)


def test_a_property_of_a_module_may_hold_only_in_part(tmp_path: Path) -> None:
    module = "---- MODULE M ----\nVARIABLE n\nSpec == n = 0 /\\ [][n' = 1]_n\n"
    (spec := tmp_path / "M.tla").write_text(module + "Fair == Spec /\\ WF_n(n' = 1)\n====")
    spec.with_suffix(".cfg").write_text("SPECIFICATION Spec PROPERTY Fair")
    assert render_view(spectrace.explorer(spec))["undecided"] == ["the liveness of Fair"]


def test_only_an_initial_state_must_be_one_of_the_abstract_spec() -> None:
    run = spectrace.explorer("two_phase_commit", "atomic").take("RM1: Prepare")
    start = run.presenter, run._states[-1:]
    assert list_claims(Explorer(*start)) == ["violated: atomic_commit"]
    assert list_claims(Explorer(*start, "after line 1")) == []


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["log", "record"])
def test_the_state_after_a_log_is_no_initial_state(kind: str, cli: Command, tmp_path: Path) -> None:
    log = TRACES / "two_phase_commit/rejected/aborts_on_commit.ndjson"
    if kind == "record":
        flags = ["-i", "atomic", "--simulate", "--seed", "1", "--duration", "1s"]
        cli("run", "two_phase_commit", *flags, "--record", log := tmp_path / "run.ndjson")
    run = spectrace.explorer("two_phase_commit", start=log)
    assert list_claims(run) == [] and "initially" not in run.html()
    assert "the fairness of atomic_commit" in render_view(run)["undecided"]
    assert list_claims(reopen(run.take(0), "two_phase_commit", tmp_path)) == []
    assert [x.holds for x in run.properties if x.name == "atomic_commit"] == [True]


SUMS = """protocol sums
var n: 0..9 = 0
action Add
    for x in [1, 2, 3]
        if x == 3
            break
        require n + x < LIMIT
        n += x
"""


@pytest.mark.parametrize("limit", [3, 4])
def test_a_guard_in_a_loop_explains_a_disabled_action(limit: int) -> None:
    run = spectrace.explorer(SUMS.replace("LIMIT", str(limit)))
    assert run.next == ["Add"] * (limit == 4)
    assert [f"n + x < {limit}" in x.why for x in run.blocked] == [True] * (limit == 3)


def test_a_guard_in_a_loop_explains_a_failed_refinement(tmp_path: Path) -> None:
    (tmp_path / "sums.spec").write_text(SUMS.replace("LIMIT", "3"))
    text = "protocol jump\nvar n: 0..9 = 0\naction Jump\n    n := 3\nrefines sums\n"
    (spec := tmp_path / "jump.spec").write_text(text)
    (failure,) = spectrace.explorer(spec).take("Jump").properties
    assert failure.claim == "violated: sums" and "n + x < 3" in "".join(failure.why)


def test_a_huge_sort_has_named_identities_and_an_end() -> None:
    instance = spectrace.bind(DIAL + "sort Key\nsort Side\ninstance one: Key = {a, b}, Side = 2\n")
    instance = replace(instance, sizes=instance.sizes | {"Key": 1 << 21})
    codec, sort = ItfCodec(instance), Sort("Key", 1 << 21)
    assert codec.decode(sort, "b") == Id("Key", 1)
    assert codec.decode(sort, f"Key{1 << 21}") == Id("Key", (1 << 21) - 1)
    assert codec.decode(Sort("Side", 2), "Side2") == Id("Side", 1)
    with pytest.raises(spectrace.UsageError, match="Key2097153"):
        codec.decode(sort, f"Key{(1 << 21) + 1}")


def test_a_cycle_may_break_both_the_steps_and_the_fairness_of_an_abstract_spec(tmp_path) -> None:
    (tmp_path / "turns.spec").write_text(TURNS)
    text = "protocol jump\nvar n: 0..2 = 0\nfair action Jump\n    n := 2 - n\nrefines turns\n"
    (spec := tmp_path / "jump.spec").write_text(text)
    run = spectrace.explorer(spec).take(0).take(0)
    run._close_cycle(0)
    assert [x.claim for x in run.properties] == ["violated: turns", "liveness turns is false"]


def test_a_property_of_steps_is_not_listed_before_the_first() -> None:
    run = spectrace.explorer(DIAL + "step Far: n' != 0\n")
    assert run.properties == [] and [x.caption for x in run.moves] == ["Up", "Rest"]


def test_the_start_of_a_trace_keeps_all_but_what_is_said_of_its_end() -> None:
    meta = {"spec": "dial", "why": ["deadlock"], "reported": "Zero"}
    document = {"#meta": meta, "vars": ["n"], "states": [{"n": 0}, {"n": 1}], "loop": 0}
    assert cut_trace(document, 0) == {
        "#meta": {"spec": "dial"},
        "vars": ["n"],
        "states": [{"n": 0}],
    }


def test_a_value_of_a_huge_sort_may_be_written_as_json() -> None:
    codec, sort = ItfCodec(spectrace.bind(DIAL)), Sort("Key", 1 << 600)
    assert codec.decode(sort, '["put", 1]') == make_identity("Key", ["put", 1])


def test_only_a_regular_file_is_read_again_to_notice_an_edit() -> None:
    """A pipe, from which a spec may come, would block."""
    assert _read_file(os.devnull) is None


@pytest.mark.parametrize(
    "changes", [{"verdict": Verdict.SPEC_FAULT}, {"property": None}], ids=["error", "no name"]
)
def test_only_a_named_violation_is_taken_over_from_a_search(changes, cli, tmp_path, monkeypatch):
    (spec := tmp_path / "dial.spec").write_text(DIAL + "recoverable Zero: n == 0\n")
    result = check(spec, engine="python").with_(**changes)
    monkeypatch.setattr("spectrace.core.checking.api.check", lambda *_, **__: result)
    assert cli("explore", spec, "--counterexample", "--json").json["properties"] == []


def test_a_trace_after_a_record_may_be_opened_in_a_module(tmp_path: Path) -> None:
    module = "---- MODULE Dial ----\nVARIABLE n\nInit == n = 0\nNext == n' = 1\n===="
    (spec := tmp_path / "Dial.tla").write_text(module)
    spec.with_suffix(".cfg").write_text("INIT Init NEXT Next")
    meta = {"validatedIn": {}, "afterRecord": True}
    document = {"#meta": meta, "vars": ["n"], "states": [{"n": 0}, {"n": 1}]}
    (file := tmp_path / "saved.json").write_text(json.dumps(document))
    assert spectrace.explorer(spec, start=file).state == {"n": 1}
