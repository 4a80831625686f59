"""The commands on TLA+ modules: what they print, their exit codes, and what they refuse."""

from __future__ import annotations

import json
import shutil
from dataclasses import replace
from enum import Enum
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pytest
from called import HERE, REPO, Command
from code_blocks import read_blocks
from fuzz import thresholds

import spectrace
from spectrace.core.base.meter import Meter
from spectrace.core.checking.auditing.search import SearchAudit
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.native.tla.search import TlaMemorySearch
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.models.plain.scalars import ConversionError
from spectrace.core.models.tla.plain import PlainReader
from spectrace.testing import Driver, action

ENGINES = ["python", "compiled"]
COUNTER = """
VARIABLE x
Init == x = 0
Up == x < 3 /\\ x' = x + 1
Next == Up
Spec == Init /\\ [][Next]_x
"""


@pytest.fixture(autouse=True)
def folder(cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(HERE / "tla", tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)


def write_counter(definitions: str, config: str, extends: str = "") -> str:
    """A counter from 0 to 3. The definitions begin in line 8."""
    head = f"---- MODULE M ----\nEXTENDS Integers, Sequences, TLC{extends}"
    Path("M.tla").write_text(f"{head}{COUNTER}{definitions}\n====\n")
    Path("M.cfg").write_text(config if "NEXT" in config else f"SPECIFICATION Spec\n{config}")
    return "M.tla"


# ── check ──


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("engine", ENGINES)
def test_a_counterexample_is_in_the_users_terms(cli: Command, engine: str) -> None:
    outcome = cli("check", "Lock.tla", "--config", "LockCareless.cfg", "--engine", engine)
    assert outcome.code == 12
    lines = outcome.text.splitlines()
    assert lines[1] == "violated: Exclusive (shortest counterexample: 2 steps)"
    assert lines[2:] == [
        "  within the constraint Few",
        "",
        "initially",
        '    phase: (c1 :> "idle" @@ c2 :> "idle")',
        "    turns: 0",
        "1  Take(c1)",
        '     phase[c1]: "idle" → "holding"',
        "     turns: 0 → 1",
        "2  Take(c2)",
        '     phase[c2]: "idle" → "holding"',
        "     turns: 1 → 2",
        "",
        "Exclusive (line 24) is false for b = c1, a = c2:",
        '    phase[a] = "holding" /\\ phase[b] = "holding" => a = b is false:',
        '        phase[a] = "holding" /\\ phase[b] = "holding" is true',
        "        a = b is false, as a = c2, b = c1",
        "",
        "Lock.tla:24: violated: Exclusive",
    ]


@pytest.mark.parametrize("engine", ENGINES)
def test_the_json_has_the_usual_keys(cli: Command, engine: str) -> None:
    usual = cli("check", "two_phase_commit", "-i", "hasty", "--json").json
    data = cli("check", "LockCareless.cfg", "--engine", engine, "--json").json
    assert data.keys() - usual.keys() == {"config", "generated_states", "printed"}
    assert usual.keys() <= data.keys()
    assert data["trace"][1].keys() == usual["trace"][1].keys()
    assert data["trace"][1]["choices"] == {"c": "c1"}
    assert data["trace"][1]["state"] == {"phase": {"c1": "holding", "c2": "idle"}, "turns": 1}
    assert data["sizes"] == {"Client": ["c1", "c2"], "Careful": False, "MaxTurns": 2}


@pytest.mark.parametrize("engine", ENGINES)
def test_counts_and_constants(engine: str) -> None:
    result = spectrace.check("Lock.tla", engine=engine)
    assert (result.verdict, result.distinct_states, result.generated_states) == ("holds", 7, 11)
    assert (result.cut, result.exhaustive, result.fired) == (2, False, {"Take": 6, "Release": 4})
    larger = spectrace.check(
        "Lock.tla", sizes={"Client": "{a, b, c}", "MaxTurns": 3}, engine=engine
    )
    assert larger.distinct_states == 13
    careless = spectrace.check("Lock.tla", sizes={"Careful": False}, engine=engine)
    assert careless.trace.states[1] == {"phase": {"c1": "holding", "c2": "idle"}, "turns": 1}


def test_symmetry_can_be_switched_off(cli: Command) -> None:
    Path("Lock.cfg").write_text(Path("Lock.cfg").read_text() + "SYMMETRY Symmetry\n")
    assert "5 states up to the symmetry Symmetry" in cli("check", "Lock.tla").out
    assert cli("check", "Lock.tla", "--no-symmetry", "--json").json["distinct_states"] == 7


FAILURES = [  # definitions, configuration, exit code, steps, a part of the output
    ("", "", 11, 3, "Up — `x < 3` is false, as x = 3"),
    ("P == x < 2", "INVARIANT P", 12, 2, "x < 2 is false, as x = 2"),
    ("P == x < 2\nC == x < 2", "INVARIANT P CONSTRAINT C", 12, 2, "x < 2 is false"),
    ("P == x = 1", "PROPERTY P", 13, 0, "x = 1 is false, as x = 0"),
    ("P == [][x' < 2]_x", "PROPERTY P", 13, 2, "x' < 2 is false, as x' = 2"),
    ("P == <<1, 2>>[x + 1] > 0", "INVARIANT P", 75, 2, "--> M.tla:8:6"),
    ("N == x' = 6 \\div (x - 3)  + 5", "INIT Init NEXT N", 75, 1, "N causes an evaluation error"),
    (
        "A(k) == x' = <<1>>[k]\nN == \\E k \\in 1..2 : A(k)",
        "INIT Init NEXT N",
        75,
        0,
        "A(2) causes",
    ),
    ("I == x = Head(<<>>)", "INIT I NEXT Next", 75, None, "before the first state"),
    ('P == Assert(x < 1, "boom")', "INVARIANT P", 75, 1, "boom"),
    (
        "P == [a |-> <<0, x>>] \\in [a : [1..2 -> 0..1]]",
        "INVARIANT P",
        12,
        2,
        ".a[2] = 2",
    ),
    (
        'P == TLCGet("stats").diameter = 3',
        "POSTCONDITION P CHECK_DEADLOCK FALSE",
        10,
        None,
        'TLCGet("stats").diameter = 4',
    ),
]


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("definitions", "config", "code", "steps", "text"), FAILURES)
def test_each_kind_of_failure(
    engine: str, definitions: str, config: str, code: int, steps: int | None, text: str
) -> None:
    result = spectrace.check(write_counter(definitions, config), engine=engine)
    assert result.exit == code
    assert steps == (None if result.trace is None else len(result.trace))
    assert text in str(result)
    assert json.dumps(result.data())
    assert "<html" in result.html()


@pytest.mark.parametrize("engine", ENGINES)
def test_a_lasso(engine: str) -> None:
    module = write_counter("P == <>(x = 3)", "PROPERTY P CHECK_DEADLOCK FALSE")
    result = spectrace.check(module, engine=engine)
    assert (result.exit, result.property, result.data()["loop"]) == (13, "P", len(result.trace))
    assert "then stutter forever" in str(result)


def test_a_false_assumption_is_located(cli: Command) -> None:
    outcome = cli("check", "Lock.tla", "-D", "MaxTurns=0")
    assert outcome.code == 10
    assert "the assumption Positive is false\n --> Lock.tla:4:" in outcome.err
    assert "as MaxTurns = 0" in outcome.err


def test_an_alias_and_watched_expressions(cli: Command) -> None:
    module = write_counter("P == x < 2\nA == [twice |-> 2 * x, next |-> x']", "INVARIANT P ALIAS A")
    text = cli("check", module, "--watch", "x + 10").out
    assert "twice: 2 → 4" in text and "next: 1 → 2" in text and "x + 10: 11 → 12" in text
    last = cli("check", module, "--json").json["trace"][-1]
    assert (last["state"], last["alias"]) == ({"x": 2}, {"twice": 4, "next": 2})


def test_steps_are_named_when_next_is_a_conjunction() -> None:
    definitions = (
        "Add(n) == x' = x + n\nN == (Up \\/ \\E k \\in 4..5 : Add(k)) /\\ x' < 9\nP == x # 8"
    )
    result = spectrace.check(
        write_counter(definitions, "INIT Init NEXT N INVARIANT P"), deadlock=False
    )
    assert [(step.action, step.chosen) for step in result.trace] == [("Add", {"k": 4})] * 2
    assert "2  Add for k = 4" in str(result)


@pytest.mark.verdict
@pytest.mark.parametrize("engine", ENGINES)
def test_an_excluded_initial_state_limits_the_verdict(engine: str) -> None:
    definitions = "I == x \\in 0..1\nN == x' = x\nC == x = 0"
    result = spectrace.check(
        write_counter(definitions, "INIT I NEXT N CONSTRAINT C"), engine=engine
    )
    assert (result.verdict, result.excluded, result.exhaustive) == ("holds", 1, False)


def test_all_violations(cli: Command) -> None:
    module = write_counter("P == x < 1\nQ == x < 2", "INVARIANTS P Q")
    data = cli("check", module, "--all", "--json").json
    found = [(each["verdict"], each["property"]) for each in (data, *data["others"])]
    assert found == [("violated", "P"), ("violated", "Q"), ("deadlock", None)]


@pytest.mark.parametrize("engine", ["native", *ENGINES])
def test_output_is_printed_once(cli: Command, engine: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.checking.tla.search.TRIAL_SECONDS", 1000)
    monkeypatch.setattr("spectrace.core.checking.tla.search.CpuMeter", lambda *_: Meter(12))
    module = write_counter("N == PrintT(x) /\\ x' = (x + 1) % 20", "INIT Init NEXT N")
    outcome = cli("check", module, "--engine", engine, "--json")
    assert outcome.json["engine"] == ("python" if engine == "python" else "native")
    assert outcome.json["printed"] == outcome.err.split() == list(map(str, range(20)))


def test_a_flood_of_output_is_complete_and_precedes_the_report(cli: Command) -> None:
    module = write_counter('ASSUME \\A n \\in 1..500 : PrintT(<<n, "\x1b">>)', "")
    lines = cli("check", module).out.splitlines()
    assert lines[:500] == [f'<<{n}, "\\x1b">>' for n in range(1, 501)]


def test_a_filtered_set_is_printed_with_its_elements() -> None:
    module = write_counter("ASSUME PrintT({s \\in SUBSET (1..8) : s \\subseteq {3}})", "")
    assert spectrace.check(module).printed == ["{{}, {3}}"]


def test_a_small_model_is_not_compiled(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("spectrace.core.checking.tla.search.TRIAL_SECONDS", 1000)
    assert spectrace.check("Lock.tla").engine == "python"


def test_the_reference_search_takes_over_what_cannot_be_compiled() -> None:
    module = write_counter('P == TLCGet("action").name = "Init"', "INVARIANT P")
    result = spectrace.check(module, engine="compiled")
    assert (result.property, result.engine) == ("P", "python")
    assert "without machine code" in str(result)


@pytest.mark.verdict
@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    "limit",
    [("--max-states", 50), ("--max-depth", 5), ("--time-limit", "1s")],
    ids=["states", "depth", "time"],
)
@pytest.mark.mostly_slow(every=6)
def test_a_limit_gives_no_verdict(cli: Command, engine: str, limit: tuple[str, object]) -> None:
    module = write_counter("N == x' = x + 1", "INIT Init NEXT N")
    outcome = cli("check", module, "--engine", engine, *limit, "--json")
    assert (outcome.code, outcome.json["verdict"]) == (20, "unknown")
    assert outcome.json["stopped_by"] in limit[0] and not outcome.json["exhaustive"]


@pytest.mark.slow
def test_a_saved_search_is_resumed(cli: Command) -> None:
    assert cli("check", "Lock.tla", "--save", "saved", "--max-depth", 2).code == 20
    assert cli("check", "Lock.tla", "--resume", "saved", "-D", "MaxTurns=3").code == 1
    assert cli("check", "Lock.tla", "--resume", "saved", "--json").json["distinct_states"] == 7


def test_files_are_written_only_on_request(cli: Command) -> None:
    module = write_counter('ASSUME JsonSerialize("out.json", <<1>>)', "", ", Json")
    refused = cli("check", module, "--no-deadlock")
    assert refused.code != 0 and "--allow-writes" in refused.err
    assert not Path("out.json").exists()
    assert cli("check", module, "--no-deadlock", "--allow-writes").code == 0
    assert json.loads(Path("out.json").read_text()) == [1]


def test_the_library_path(cli: Command, monkeypatch: pytest.MonkeyPatch) -> None:
    Path("lib").mkdir()
    Path("lib/Limit.tla").write_text("---- MODULE Limit ----\nZero(n) == n = 0\n====\n")
    module = write_counter("P == Zero(x)", "INVARIANT P", ", Limit")
    assert cli("check", module).code == 2
    assert "(line 2 of Limit.tla)" in cli("check", module, "--library", "lib").out
    monkeypatch.setenv("TLA_PATH", "lib")
    assert cli("check", module).code == 12


def test_strings_stay_text_in_a_page(cli: Command) -> None:
    module = write_counter(
        'N == x\' = "<script>x"\nP == x \\in {0}', "INIT Init NEXT N INVARIANT P"
    )
    cli("check", module, "--html", "page.html")
    page = Path("page.html").read_text()
    assert "&lt;script&gt;x" in page and "<script>x" not in page


# ── the audit ──


@pytest.mark.verdict
def test_a_native_holds_is_audited() -> None:
    audit = spectrace.check("Lock.tla", engine="compiled").audit
    assert audit.complete and audit.states == 7


@pytest.mark.verdict
def test_the_audit_notices_a_missing_state(cli: Command, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(TlaMemorySearch, "contains", lambda self, rows: np.arange(len(rows)) < 2)
    outcome = cli("check", "Lock.tla", "--engine", "compiled")
    assert outcome.code == 71
    assert "has not explored" in outcome.err and "spectrace check Lock.tla" in outcome.err


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("sampled", [False, True])
def test_the_audit_notices_a_missed_violation(
    cli: Command, monkeypatch: pytest.MonkeyPatch, sampled: bool
) -> None:
    start = TlaExploration.__init__

    def start_without_invariants(self, model, *others):
        start(self, replace(model, invariants=()), *others)

    monkeypatch.setattr(TlaExploration, "__init__", start_without_invariants)
    if sampled:
        monkeypatch.setattr(SearchAudit, "_search_breadth_first", lambda self: None)
    outcome = cli("check", "LockCareless.cfg", "--engine", "compiled")
    assert outcome.code == 71 and "Exclusive is false" in outcome.err
    with thresholds.lowered(thresholds.DIVIDED_AUDIT):
        outcome = cli("check", "LockCareless.cfg", "--engine", "compiled", "--threads", "7")
    assert outcome.code == 71 and "Exclusive is false" in outcome.err


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("merging", "cause"),
    [
        ("VIEW Seen", "the VIEW"),
        ("SYMMETRY Both", "the SYMMETRY"),
        ("SYMMETRY Both VIEW Seen", "the VIEW with the SYMMETRY"),
    ],
)
def test_the_audit_reports_a_violation_that_merging_hides(merging: str, cause: str) -> None:
    Path("Pick.tla").write_text(
        r"""---- MODULE Pick ----
EXTENDS TLC
CONSTANT P
VARIABLE picked
Init == picked = {}
Next == \E p \in P : picked' = {p}
First == picked \subseteq {CHOOSE p \in P : TRUE}
Seen == picked = {}
Both == Permutations(P)
===="""
    )
    config = f"CONSTANT P = {{a, b}} INIT Init NEXT Next INVARIANT First {merging}"
    Path("Pick.cfg").write_text(config)
    result = spectrace.check("Pick.tla", engine="compiled")
    assert (result.verdict, result.property) == ("violated", "First") and cause in str(result)
    with thresholds.lowered(thresholds.DIVIDED_AUDIT):
        assert spectrace.check("Pick.tla", engine="compiled", threads=7).verdict == "violated"


def test_a_false_counterexample_is_not_shown(cli: Command, monkeypatch: pytest.MonkeyPatch) -> None:
    describe = TlaExploration._describe

    def skip_a_state(self, event):
        kind, states = describe(self, event)
        return kind, states[::2]

    monkeypatch.setattr(TlaExploration, "_describe", skip_a_state)
    assert cli("check", "LockCareless.cfg", "--engine", "compiled").code == 71


# ── other commands ──


@pytest.mark.parametrize(
    "words",
    [
        "check Lock.tla --crosscheck",
        "check Lock.tla --faults loss",
        "check Lock.tla --witness Few",
        "simulate Lock.tla --faults loss",
        "explore Lock.tla --binding Lock.cfg",
        "test Lock.tla --ray local",
        "fmt Lock.tla",
        "show Lock.tla --unused",
        "weaken Lock.tla --all-instances",
        "scenario Lock.tla Take --faults loss",
        "export Lock.tla --to tla",
        "validate Lock.tla Lock.cfg --per Node",
        "run Lock.tla --simulate",
    ],
)
def test_what_does_not_work_says_so(cli: Command, words: str) -> None:
    outcome = cli(*words.split())
    assert outcome.code == 1
    assert "does not work for TLA+" in outcome.err


def test_flags_for_tla_are_refused_elsewhere(cli: Command) -> None:
    assert "only for TLA+" in cli("check", "die_hard", "--config", "Lock.cfg").err


@pytest.mark.slow
def test_a_failing_walk_is_saved_and_resumed(cli: Command) -> None:
    outcome = cli("simulate", "LockCareless.cfg", "--seed", 1, "-o", "walk.json")
    assert outcome.code == 12 and "a = b is false" in outcome.out
    assert cli("simulate", "LockCareless.cfg", "--seed", 1, "-o", "walk.json").out == outcome.out
    assert "Take(c" in cli("show", "walk.json").out
    data = cli("explore", "LockCareless.cfg", "--from", "walk.json", "--json").json
    assert data["state"]["phase"] == {"c1": "holding", "c2": "holding"}
    assert [row["name"] for row in data["properties"] if not row["holds"]] == ["Exclusive"]


@pytest.mark.slow
def test_walks_stay_within_the_constraint() -> None:
    walks = spectrace.simulate("Lock.tla", traces=5, seed=1)
    assert walks.verdict == "nothing_found"
    assert [len(trace) for trace in walks.traces] == [4] * 5
    walks = spectrace.simulate("Lock.tla", weights={"Release": 0})
    assert [(x.subject, x.reason) for x in walks.not_checked] == [("Release", "never taken")]


def test_the_explorer() -> None:
    from spectrace.core.explorer.page import render_page, render_view

    run = spectrace.explorer("Lock.tla")
    assert run.next == ["Take(c1)", "Take(c2)"]
    run.take("Take(c2)")
    assert "Take(c1) — `Careful => Holders = {}` is false" in str(run)
    assert run.reach("turns = 2 /\\ Holders = {}") and len(run) == 4
    assert not run.reach("turns = 3")
    assert [move.beyond for move in run.moves] == [True, True]
    assert render_view(run)["labels"] == run.labels
    assert "Lock" in render_page(run, "token", "")
    assert run.back(4).state == {"phase": {"c1": "idle", "c2": "idle"}, "turns": 0}


def test_each_configuration_is_a_test(cli: Command) -> None:
    Path("LockLarge.cfg").write_text("\\* slow\n")
    Path("LockWrong.cfg").write_text(Path("LockCareless.cfg").read_text().partition("\n")[2])
    spectrace.export("two_phase_commit", "tla", instance="hasty", output="exported")
    outcome = cli("test", ".", "--json")
    cases = {case["instance"]: case for case in outcome.json["instances"]}
    assert {name: case["status"] for name, case in cases.items()} == {
        "Lock.cfg": "ok",
        "LockCareless.cfg": "ok",
        "LockLarge.cfg": "skipped",
        "LockWrong.cfg": "FAIL",
    }
    assert (cases["LockWrong.cfg"]["file"], cases["LockWrong.cfg"]["line"]) == ("Lock.tla", 24)
    assert "2  Take(c2)" in cases["LockWrong.cfg"]["counterexample"]


def test_the_python_examples_of_the_guide() -> None:
    blocks = read_blocks(REPO / "docs" / "how-to" / "tla.md")
    for block in blocks:
        if block.title:
            Path(block.title).write_text(block.text, encoding="utf-8")
    examples = [block.text for block in blocks if block.language == "python"]
    assert len(examples) == 2
    exec("\n".join(examples), {"__name__": "guide"})


# ── drivers ──


def make_driver(forgets_second_release: bool = False) -> type[Driver]:
    class Lock(Driver, spec="Lock.tla", config="LockCareless.cfg"):
        def setup(self):
            self.phase = dict.fromkeys(self.sort("Client"), "idle")
            self.turns = 0

        @action
        def Take(self, client):
            self.phase[client] = "holding"
            self.turns += 1

        @action
        def Release(self, c):
            if not (forgets_second_release and self.turns == 2):
                self.phase[c] = "idle"

        def observe(self):
            return {"phase": self.phase, "turns": self.turns}

    return Lock


def test_correct_code_takes_every_transition() -> None:
    result = spectrace.drive(make_driver(), steps=50, saved=False)
    assert (result.failure, result.exhaustive, result.never_taken) == (None, True, [])
    assert (result.verdict, result.exit) == ("violated", 12)  # the configuration is careless
    assert json.dumps(result.data()) and result.html()


@pytest.mark.verdict
def test_wrong_code_is_rejected() -> None:
    result = spectrace.drive(make_driver(forgets_second_release=True), steps=50, saved=False)
    assert result.verdict == "reject" and "`phase` differs" in str(result)
    assert [step.action for step in result.trace][:2] == ["Take", "Take"]


@pytest.mark.slow
def test_a_counterexample_is_replayed_in_the_code() -> None:
    found = spectrace.check("LockCareless.cfg")
    result = spectrace.drive(make_driver(), replay=found, saved=False)
    assert result.reproduced and result.violation == "Exclusive"
    for source in (found.trace, result.report.labels):
        again = spectrace.drive(make_driver(), "LockCareless.cfg", replay=source, saved=False)
        assert again.reproduced and again.violation == "Exclusive"
        assert again.inputs == result.inputs


@pytest.mark.parametrize(
    ("text", "same", "different"),
    [
        ("TRUE", [True, ...], [1, "TRUE", None]),
        ("1", [1], [True, 1.0, "1"]),
        ("{1, 2}", [[2, 1], {1, 2}, [..., 1]], [[1, 1], [1], [1, 2, 2], "12"]),
        ("<<1, 2>>", [[1, 2], {1: 1, 2: 2}, {"1": 1, "2": 2}], [[2, 1], {1, 2}, [1]]),
        ("[a |-> <<>>]", [{"a": []}, {"a": {}}, SimpleNamespace(a=())], [{}, {"a": [], "b": 1}]),
        ("<<0, 1>> :> c1", [{(0, 1): "c1"}, [[[0, 1], "c1"]]], [{(1, 0): "c1"}]),
    ],
)
def test_the_forms_of_values_in_code(text: str, same: list, different: list) -> None:
    module = write_counter("CONSTANT c1", "CONSTANT c1 = c1")
    opened = OpenModel(TlaOptions(Path(module)))
    value = opened.evaluator.evaluate(opened.parse(text))
    stands_for = PlainReader(opened.evaluator, is_strict=True).matches
    assert all(stands_for(given, value) for given in same)
    assert not any(stands_for(given, value) for given in different)


def test_a_member_of_an_enum_stands_for_one_string() -> None:
    module = write_counter("CONSTANT S", 'CONSTANT S = {"red", "green", "Commit", "committed"}')
    stands_for = PlainReader(OpenModel(TlaOptions(Path(module))).evaluator, is_strict=True).matches
    assert stands_for(Enum("State", {"COMMIT": "committed"}).COMMIT, "committed")
    assert stands_for(Enum("Light", "RED GREEN").RED, "red")
    for names in ({"red": "green"}, {"RED": "green", "GREEN": "red"}):
        with pytest.raises(ConversionError, match="unambiguous"):
            stands_for(next(iter(Enum("Light", names))), "green")


# ── trace specs ──

TRACE_SPEC = """---- MODULE Replay ----
EXTENDS M, Json
VARIABLE l
Log == ndJsonDeserialize("log.ndjson")
ReplayInit == Init /\\ l = 1
ReplayNext == l <= Len(Log) /\\ Up /\\ x' = Log[l].x /\\ l' = l + 1
Accepted == TLCGet("stats").diameter - 1 = Len(Log)
Matched == [](l <= Len(Log) => [](TLCGet("queue") = 1 \\/ l > Len(Log)))
====
"""


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(
    ("test", "passed", "code"), [("POSTCONDITION Accepted", 0, 10), ("PROPERTY Matched", 20, 13)]
)
def test_a_trace_spec_accepts_only_a_possible_log(
    engine: str, test: str, passed: int, code: int
) -> None:
    write_counter("", "")
    Path("Replay.tla").write_text(TRACE_SPEC)
    Path("Replay.cfg").write_text(f"INIT ReplayInit NEXT ReplayNext CHECK_DEADLOCK FALSE {test}")
    for log, expected in [
        ([1, 2, 3], passed),
        ([1, 3, 3], code),
        ([2], code),
        ([1, 2, 3, 4], code),
    ]:
        Path("log.ndjson").write_text("".join(f'{{"x": {x}}}\n' for x in log))
        assert spectrace.check("Replay.tla", engine=engine).exit == expected, log


@pytest.mark.verdict
@pytest.mark.parametrize(("bound", "exit_code"), [(9, 0), (2, 75)])
def test_a_set_that_only_machine_code_can_build_is_no_disagreement(monkeypatch, bound, exit_code):
    monkeypatch.setattr("spectrace.core.tla.semantics.values.MAX_SET_SIZE", 20)
    Path("Large.tla").write_text(
        "---- MODULE Large ----\nEXTENDS Naturals\nVARIABLES n, s\nInit == n = 4 /\\ s = {}\n"
        "Next == n' = 5 /\\ s' = SUBSET (1..n)\n"
        f"Inv == \\A t \\in s : 5 \\in t => 5 < {bound}\n====\n"
    )
    Path("Large.cfg").write_text("INIT Init NEXT Next INVARIANT Inv")
    assert spectrace.check("Large.tla", engine="compiled").exit == exit_code


def test_the_outline_of_a_driver_fits_its_module():
    text = spectrace.new(driver="Lock.tla", instance="LockCareless.cfg", write=False).text
    assert 'config="LockCareless.cfg"' in text and "def Take(self, c):" in text
    names = {"__name__": "outline"}
    exec(text, names)
    assert "NotImplementedError" in spectrace.drive(names["LockDriver"], saved=False).failure.text


def test_a_configuration_of_no_module_is_named(tmp_path):
    folder = tmp_path / "unmatched"
    folder.mkdir()
    (folder / "MC.tla").write_text("---- MODULE MC ----\nASSUME TRUE\n====")
    for name, text in {"MC": "", "Small": "INIT Init", "setup": "[a]\nINIT = 1"}.items():
        (folder / f"{name}.cfg").write_text(text)
    tests = spectrace.test(folder)
    assert (tests.verdict, tests.exit) == ("unknown", 20)
    assert tests.data()["unmatched"] == [str(folder / "Small.cfg")]
    assert "not tested; " in str(tests)
    (folder / "Small.cfg").write_text("INIT Init\n\\* not_checked: configuration")
    assert spectrace.test(folder).exit == 0
