"""What the commands of the checker list as not checked, and what `--strict` makes of it."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path
from xml.etree import ElementTree

import pytest
from called import Command

import spectrace
from spectrace.core.base.errors import AssumptionFails
from spectrace.core.base.not_checked import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    describe_gaps,
    format_declarations,
    mark_intended,
)

DIAL = """protocol dial
param resets: bool = true
var turns: 0..2 = 0
action Turn
    turns := (turns + 1) % 3
action Reset
    require resets
    require turns > 2
    turns := 0
invariant Small: turns < 3
instance plain: expect holds
instance declared: not_checked "action:Re*"
instance off: resets = false
"""
BEHAVIOUR = """CONSTANT N
VARIABLE x
Up == x < 2 /\\ x' = x + 1
Back == x = 2 /\\ x' = 0
Skip == N > 1 /\\ x' = 2
Spec == x = 0 /\\ [][Up \\/ Back \\/ Skip]_x
"""


@pytest.fixture(autouse=True)
def dial(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("dial.spec").write_text(DIAL)


def write_module(config: str, body: str = "") -> str:
    Path("M.tla").write_text(f"---- MODULE M ----\nEXTENDS Integers\n{BEHAVIOUR}{body}\n====\n")
    Path("M.cfg").write_text(config)
    return "M.tla"


def summarise(result) -> list[tuple[str, str, bool]]:
    return [(entry.kind, entry.subject, entry.is_excused) for entry in result.not_checked]


@pytest.mark.parametrize("engine", ["native", "python"])
@pytest.mark.parametrize(("instance", "code"), [("plain", 20), ("declared", 0), ("off", 0)])
def test_an_action_that_never_happens(instance: str, code: int, engine) -> None:
    result = spectrace.check("dial.spec", instance, engine=engine, strict=True)
    assert summarise(result) == [("action", "Reset", code == 0)]
    assert (result.verdict, result.exit) == ("holds", code)
    account, _, advice = str(result).partition("--strict: exit code 20, unless you declare ")
    assert ("1 unused action" in account) == (not code) and "Reset" in "".join(result.verbose())
    assert account.count("Reset") == bool(code) and advice.endswith('"action Reset"') == bool(code)


def test_the_item_of_an_instance_is_formatted(cli: Command, tmp_path: Path) -> None:
    file = tmp_path / "dial.spec"
    file.write_text(DIAL.replace('not_checked "', 'not_checked    "'))
    assert cli("fmt", file).code == 0
    assert 'instance declared: not_checked "action:Re*"' in file.read_text()


@pytest.mark.parametrize(
    ("config", "body", "entries"),
    [
        ("N = 2", "", []),
        ("N = 1", "", [("action", "Skip", True)]),
        ("N = 2 Back <- No", "No == 1 > 2 /\\ x' = 0", [("action", "No", False)]),
        ("N = 2 N <- Three", "Three == 3", [("configuration", "N", False)]),
        ("N = 2 Nat <- Three", "Three == 0..3", [("configuration", "Nat", False)]),
        ("N = 2 M = 1 \\* not_checked: a, M", "", [("configuration", "M", True)]),
        ("N = 2", "AXIOM N > 5", [("assumption", "M!ASSUME", False)]),
        (
            "N = 2 CONSTRAINT Low",
            "Low == x < 2",
            [("states", "states", True), ("action", "Back", False)],
        ),
        ("N = 2 _PERIODIC No", "No == FALSE", [("configuration", "No", True)]),
        (
            "N = 2 CHECK_DEADLOCK FALSE",
            "",
            [("property", "property", False), ("deadlock", "deadlock", True)],
        ),
    ],
)
def test_a_configuration(config: str, body: str, entries: list) -> None:
    module = write_module(f"SPECIFICATION Spec CONSTANT {config}", body)
    assert summarise(spectrace.check(module)) == entries
    run = spectrace.tlc([module])
    assert run.exit == 0 and summarise(run) == entries
    assert ("Warning:" in str(run)) == any(not is_intended for *_, is_intended in entries)


@pytest.mark.parametrize(
    ("fairness", "bound", "properties", "code"),
    [("WF_x(Tick)", 2, ["Live"], 20), ("WF_x(Tick)", 3, [], 0), ("TRUE", 2, ["Live"], 20)],
)
def test_a_temporal_property_within_a_constraint(
    fairness: str, bound: int, properties: list[str], code: int
) -> None:
    Path("M.tla").write_text(
        "---- MODULE M ----\nEXTENDS Naturals\nVARIABLE x\nTick == x' = (x + 1) % 3\n"
        f"Spec == x = 0 /\\ [][Tick]_x /\\ {fairness}\nLow == x < {bound}\nLive == <>[](x < 3)\n===="
    )
    Path("M.cfg").write_text("SPECIFICATION Spec PROPERTY Live CONSTRAINT Low")
    assert spectrace.check("M.tla").exit == code and spectrace.tlc(["M"]).exit == 0
    for result in (spectrace.check("M.tla", strict=True), spectrace.tlc(["M"], strict=True)):
        assert [name for kind, name, _ in summarise(result) if kind == "property"] == properties
        assert (result.verdict, result.exit) == ("unknown" if code else "holds", code)


@pytest.mark.parametrize(
    ("body", "is_listed"),
    [
        ("Same == INSTANCE Sized", False),
        ("Empty == INSTANCE Sized WITH N <- 0", True),
        ("Of(n) == INSTANCE Sized WITH N <- n", True),
        ("Big == INSTANCE Sized WITH N <- 9\nASSUME Big!Positive", False),
        (
            "A == INSTANCE Sized WITH N <- 9\nB == INSTANCE Sized WITH N <- 0\nASSUME A!Positive",
            True,
        ),
    ],
)
def test_an_assumption_counts_once_for_each_instance(body: str, is_listed: bool) -> None:
    sized = "EXTENDS Naturals\nCONSTANT N\nASSUME Positive == N > 0"
    Path("Sized.tla").write_text(f"---- MODULE Sized ----\n{sized}\n====")
    Path("M.tla").write_text(f"---- MODULE M ----\nEXTENDS Sized\n{body}\n====")
    Path("M.cfg").write_text("CONSTANT N = 1")
    entries = [("assumption", "Sized!Positive", False)] if is_listed else []
    assert summarise(spectrace.tlc(["M"])) == entries
    if "N <- 0" in body:
        with pytest.raises(AssumptionFails):
            spectrace.check("M.tla")
    else:
        assert summarise(spectrace.check("M.tla")) == entries


def test_a_value_from_the_command_line_that_nothing_reads() -> None:
    module = write_module("SPECIFICATION Spec CONSTANT N = 2 K = 1", "CONSTANT K")
    result = spectrace.check(module, sizes={"K": 5}, strict=True)
    assert summarise(result) == [("configuration", "K", False)] and result.exit == 20


def test_a_configuration_without_a_behaviour_uses_no_postcondition() -> None:
    Path("M.tla").write_text("---- MODULE M ----\nNo == FALSE\n====\n")
    Path("M.cfg").write_text("POSTCONDITION No")
    assert summarise(spectrace.check("M.tla")) == [("property", "No", False)]


def test_a_step_that_a_numbered_scenario_drops() -> None:
    result = spectrace.scenario("dial.spec", ["1  Turn", "Reset"], strict=True)
    assert summarise(result) == [("event", "Reset", False)] and result.exit == 20
    Path("low.spec").write_text(DIAL.replace("turns < 3", "turns < 2"))
    printed = str(spectrace.check("low.spec", engine="python"))
    assert spectrace.scenario("low.spec", printed, strict=True).exit == 0


@pytest.mark.parametrize("strict", [False, True])
def test_the_reports_for_ci(strict: bool) -> None:
    tests = spectrace.test("dial.spec", strict=strict)
    assert (tests.verdict, tests.exit) == ("as_expected", 20 if strict else 0)
    level = "error" if strict else "warning"
    (annotation,) = tests.github().splitlines()
    assert annotation.startswith(f"::{level} file=dial.spec,line=6,") and "Reset" in annotation
    (finding,) = json.loads(tests.sarif())["runs"][0]["results"]
    assert (finding["ruleId"], finding["level"]) == ("not-checked", level)
    junit = ElementTree.fromstring(tests.junit())
    assert len(junit.findall(".//error")) == strict and len(junit.findall(".//system-out")) == 3


def test_a_count_that_is_never_compared() -> None:
    Path("dial.spec").write_text(f"{DIAL}    expect holds\n    length 7\n")
    assert ("configuration", "length", False) in summarise(spectrace.test("dial.spec").cases[-1])


@pytest.mark.slow
def test_a_sweep_stores_its_entries() -> None:
    plan = {"run": {"spec": "dial.spec"}}
    for ran in (1, 0):
        result = spectrace.sweep(plan, jobs=1, store="runs.sqlite", strict=True)
        assert (result.ran, result.exit) == (ran, 20)
        assert [entry["subject"] for entry in result.data()["runs"][0]["not_checked"]] == ["Reset"]
    with closing(sqlite3.connect("runs.sqlite")) as store, store:  # as an earlier release wrote it
        store.execute("UPDATE runs SET figures = json_remove(figures, '$.not_checked')")
    result = spectrace.sweep(plan, jobs=1, store="runs.sqlite")
    assert (result.ran, result.exit) == (0, 0) and summarise(result) == [("result", "dial", False)]


@pytest.mark.parametrize(
    ("declaration", "marked"),
    [
        ("action Go", [0]),
        ("action Stop,field Go", [1, 2]),
        ("rule f(a, Go, b) = n, Stop", [1, 3]),
        ("rule g(a, Go, b)", []),
        ("event x, Stop", [4]),
        ("action G", []),
    ],
)
def test_a_declaration_may_be_written_as_it_is_printed(declaration: str, marked: list[int]) -> None:
    titles = ["action Go", "action Stop", "field Go", "rule f(a, Go, b) = n", "event x, Stop"]
    parts = (title.split(" ", 1) for title in titles)
    entries = [
        NotChecked(Unchecked(kind), subject, "", "", Weight.REMARK, Cause.UNUSED)
        for kind, subject in parts
    ]
    assert [
        n for n, x in enumerate(mark_intended(entries, [declaration])) if x.is_excused
    ] == marked


def test_a_configuration_declares_no_whole_kind_by_the_printed_form() -> None:
    config = "SPECIFICATION Spec CONSTANT N = 2 M = 1 K = 1 \\* not_checked: configuration M"
    entries = summarise(spectrace.check(write_module(config, "")))
    assert sorted(entries) == [("configuration", "K", False), ("configuration", "M", True)]


def test_a_declaration_of_lost_lines_covers_each_source_and_no_other_does() -> None:
    entry = NotChecked(
        Unchecked.EVENT, "dropped nginx.service", "lost", "raise the limit", Weight.GAP, Cause.LOST
    )
    assert entry.matches("dropped") and not entry.matches("truncated")


def test_the_verdict_names_properties_and_describes_other_gaps() -> None:
    def describe(kind: Unchecked, subject: str) -> str:
        gap = NotChecked(kind, subject, "no time", "wait", Weight.GAP, Cause.LIMIT)
        return describe_gaps([gap]).partition("leaves out ")[2]

    assert describe(Unchecked.PROPERTY, "Low") == "property Low"
    assert "RandomElement" not in describe(Unchecked.STATES, "RandomElement")


@pytest.mark.parametrize(
    ("weight", "start"), [(Weight.GAP, "exit"), (Weight.REMARK, "--strict: exit")]
)
def test_an_entry_that_cannot_be_declared_must_be_checked(weight: Weight, start: str) -> None:
    entry = NotChecked(Unchecked.PROPERTY, "Low", "no time", "wait", weight, Cause.LIMIT)
    assert format_declarations([entry]) == [
        f"{start} code 20, until these are checked: property Low"
    ]


def test_the_printed_declaration_of_some_states_covers_no_others() -> None:
    def make(cause: Cause) -> NotChecked:
        return NotChecked(Unchecked.STATES, "states", "", "", Weight.GAP, cause)

    entries = [make(Cause.LIMIT), make(Cause.LOST)]
    marked = mark_intended(entries, [entries[0].declaration])
    assert [entry.is_excused for entry in marked] == [True, False]
