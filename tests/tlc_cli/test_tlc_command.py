"""`spectrace tlc`: flags, messages and exit codes. test_tlc_agrees.py compares it with TLC."""

from __future__ import annotations

import re
import shlex
import signal
import subprocess
from pathlib import Path
from random import Random
from typing import Any
from zipfile import ZipFile

import pytest
from called import command, environment
from tla_text import module_text

import spectrace
from spectrace.cli import run as run_command
from spectrace.core.base.errors import Disagreement
from spectrace.core.base.temporal.evaluation import holds_on_lasso
from spectrace.core.base.temporal.formulas import Always, And, Atom, Eventually, Formula, Not, Or
from spectrace.core.checking.tla import early_liveness, periodic
from spectrace.core.checking.tla.prefixes import find_decisive_prefix
from spectrace.tlc_cli import search
from spectrace.tlc_cli.api import TlcResult
from spectrace.tlc_cli.flags import FLAGS, parse_arguments

pytestmark = pytest.mark.verdict
SUCCESS = "No error has been found"
BODY = r"""VARIABLES n, seen
Init == n = 0 /\ seen = {}
Up(k) == n + k <= 3 /\ n' = n + k /\ UNCHANGED seen
Reset == n = 3 /\ n' = 0 /\ seen' = {"end"}
Climb == \E k \in {1} : Up(k)
Next == Climb \/ Reset
Spec == Init /\ [][Next]_<<n, seen>>
Fair == Spec /\ WF_n(Next)
Small == n < 2
Positive == n > 0
Broken == n = 1 => <<>>[n]
Rises == [][n' > n]_n
Settles == <>[](n = 3)
Asserts == Next /\ Assert(n < 1, <<"large", n>>)
Forgets == n' = 1
Exits == Next /\ TLCSet("exit", n = 1)
Endless == n' = n + 1 /\ UNCHANGED seen
Shown == [twice |-> 2 * n]
Prints == PrintT(<<"last", Len(ToTrace(CounterExample)), TLCGet("-Dname")>>)
Deep == TLCGet("stats").diameter > 100
Both == []Small /\ Settles
Returns == []<>(n = 0)
Undefined == []<>(<<>>[n])
Refused == \EE m : [](m = n)"""
BEHAVIOUR = "INIT Init NEXT Next "


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("Test.tla").write_text(module_text(BODY, "Integers, Sequences, TLC, TLCExt"))


def run(config: str, flags: str = "") -> TlcResult:
    Path("Test.cfg").write_text(config)
    return spectrace.tlc([*shlex.split(flags), "Test"])


@pytest.mark.parametrize(
    ("config", "flags", "status", "text"),
    [
        (BEHAVIOUR, "", 0, "9 states generated, 8 distinct states found, 0 states left on queue."),
        (BEHAVIOUR, "-workers auto", 0, "The depth of the complete state graph search is 8."),
        ("INIT Init NEXT Climb", "", 11, "Error: Deadlock reached."),
        ("INIT Init NEXT Climb", "-deadlock", 0, SUCCESS),
        (BEHAVIOUR + "INVARIANT Positive", "", 12, "Positive is violated by the initial state:"),
        (BEHAVIOUR + "INVARIANT Small ALIAS Shown", "", 12, "of module Test>\ntwice = 4\n"),
        (BEHAVIOUR, "-inv 'n < 3'", 12, "Error: Invariant n < 3 is violated."),
        (BEHAVIOUR, "-invlevel 5", 12, "State 5: <Reset line 6, col 10 to line 6, col 43 of"),
        (BEHAVIOUR + "PROPERTY Rises", "", 13, "Error: Action property Rises is violated."),
        ("SPECIFICATION Spec PROPERTY Settles", "", 13, "\nState 2: Stuttering\n"),
        ("SPECIFICATION Fair PROPERTY Settles", "", 13, "\nBack to state 5: <Reset line 6,"),
        ("SPECIFICATION Fair PROPERTY Settles", "-tool", 13, "2122:4 @!@!@\n5: Back to state: <"),
        ("INIT Init NEXT Asserts", "", 14, 'the second argument was:\n<<"large", 1>>\n'),
        (BEHAVIOUR + "INVARIANT Broken ACTION_CONSTRAINT Reset", "", 75, "invariant Broken failed"),
        (BEHAVIOUR + "INVARIANT Broken", "-generate num=1", 76, "invariant Broken failed"),
        (BEHAVIOUR + "CONSTANT n = 5", "", 0, "`n` is a VARIABLE, so this value is ignored"),
        (BEHAVIOUR + "CONSTANT n <- Small", "", 151, "`n` is a VARIABLE, and cannot be replaced"),
        (BEHAVIOUR + "INVARIANT Broken", "", 76, "1. Line 13, column 20 to line 13, column 26 in"),
        ("INIT Init NEXT Forgets", "", 75, "The following variable is not defined: seen."),
        (BEHAVIOUR + "INVARIANT Reset", "", 76, "The invariant Reset is not a state predicate"),
        (BEHAVIOUR, "-postCondition Test!Deep", 10, "Postcondition Deep at line 22, col 9 to"),
        (BEHAVIOUR + "INVARIANT Small POSTCONDITION Deep", "", 12, "Error: Postcondition Deep"),
        (BEHAVIOUR + "INVARIANT Small POSTCONDITION Prints", "-Dname=v", 12, '<<"last", 3, "v">>'),
        (BEHAVIOUR, "-inv Reset", 150, "Error: Parsing or semantic analysis failed."),
        (BEHAVIOUR + "INVARIANT Absent", "", 151, "Test.cfg, line 1, column 31"),
        ("INIT Init\nNEXT", "", 255, "error in the configuration file at line 2"),
        (BEHAVIOUR, "-config Absent.cfg", 255, "Absent.cfg"),
        (BEHAVIOUR, "-recover absent", 255, "absent"),
    ],
)
def test_outcomes(config: str, flags: str, status: int, text: str) -> None:
    result = run(config, flags)
    assert (result.exit, text in str(result)) == (status, True), result
    assert (SUCCESS in str(result)) == (status == 0) == (result.verdict == "holds")
    assert "spectrace" in result.lines()["-tool" in flags]


def test_of_two_extended_definitions_the_first_is_used() -> None:
    Path("One.tla").write_text("---- MODULE One ----\nPick(a) == a\n====")
    Path("Two.tla").write_text("---- MODULE Two ----\nPick(a, b) == b\n====")
    Path("Test.tla").write_text(module_text("ASSUME Pick(TRUE)", "One, Two"))
    result = run("")
    assert result.exit == 0 and "`Pick` is defined both" in str(result)


def test_difftrace_shows_what_changes_and_the_whole_last_state() -> None:
    states = str(run(BEHAVIOUR + "INVARIANT Small", "-difftrace")).split("\nState ")[1:]
    assert [sorted(re.findall(r"/\\ (.*)", state)) for state in states] == [
        ["n = 0", "seen = {}"],
        ["n = 1"],
        ["n = 2", "seen = {}"],
    ]
    assert states[1].startswith("2: <Up(1) line 5, col 10 to line 5, col 51 of module Test>")


@pytest.mark.parametrize(("listed", "count"), [(100, 4), (1, 1)])
def test_continue(listed: int, count: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(search, "LISTED_STATES", listed)
    result = run(BEHAVIOUR + "INVARIANT Small POSTCONDITION Prints", "-continue")
    text = str(result)
    assert (result.exit, result.verdict) == (0, "violated")
    assert text.count("Invariant Small is violated") == count
    assert ("They are not shown" in text) == (count == 1)
    assert text.count('<<"last", 0') == 1
    assert "8 distinct states found, 0 states left" in text
    assert SUCCESS not in text


def test_continue_checks_the_liveness_of_a_violated_property() -> None:
    result = run("SPECIFICATION Fair PROPERTY Both", "-continue")
    assert result.exit == 13 and "Temporal property Both was violated" in str(result)


@pytest.mark.parametrize(
    ("spec", "formula", "status", "values"),
    [
        ("Spec", "[](n = 1 => [](n < 3))", 12, "0123"),
        ("Spec", "[](n = 0 => [](n > 0))", 12, "0"),
        ("Spec", "[](n = 3 => [](n # 1))", 12, "012301"),
        ("Spec", "[](n = 1 => [](n < 3)) \\/ <>(n = 7)", 13, "0123"),
        ("Spec", "[](n = 1 => <>(n = 7))", 13, "01"),
        ("Fair", "[](n = 1 => [](n < 3))", 13, "0123"),
    ],
)
def test_a_bad_prefix_violates_safety(spec: str, formula: str, status: int, values: str) -> None:
    body = "VARIABLE n\nSpec == n = 0 /\\ [][n' = (n + 1) % 4]_n\n"
    body += f"Fair == Spec /\\ WF_n(n' = (n + 1) % 4)\nGoal == {formula}"
    Path("Test.tla").write_text(module_text(body))
    result = run(f"SPECIFICATION {spec} PROPERTY Goal")
    text = str(result)
    assert result.exit == status and "Error: Temporal property Goal was violated." in text
    assert "Error: Temporal properties were violated." in text  # the words of TLC 1.7.4
    assert "".join(re.findall(r"^n = (\d)", text, re.M)) == values
    assert ("Stuttering" in text or "Back to state" in text) == (status == 13)


def test_a_decisive_prefix_decides_every_continuation() -> None:
    random = Random(0)

    def draw(depth: int) -> Formula:
        kind = random.choice([Not, Always, Eventually, Eventually, And, Or])
        if depth == 0:
            return Atom(random.randrange(2))
        return kind((draw(depth - 1), draw(depth - 1)) if kind in (And, Or) else draw(depth - 1))

    def truth(atom: Atom, position: int) -> bool:
        return bool(states[position] >> atom.number & 1)

    decided = 0
    for _ in range(200):
        formula = draw(3)
        states = random.choices(range(4), k=5)
        steps = find_decisive_prefix(formula, len(states), truth)
        for _ in range(0 if steps is None else 10):
            states[steps + 1 :] = random.choices(range(4), k=3)
            assert holds_on_lasso(formula, len(states), random.randrange(len(states)), truth)
        decided += steps is not None
    assert decided > 30


@pytest.mark.parametrize(
    ("step", "formula", "status"),
    [
        ("n' = n + RandomElement({1, 2})", "[](n > 0 => [](n < 5))", 13),
        ("n' = n + RandomElement({1, 2})", "[](n > 0 => [](n > 0))", 0),
        # The register ends the cycle between 0 and 1, so it is not a lasso.
        (
            "TLCGet(1) < 4 /\\ TLCSet(1, TLCGet(1) + 1) /\\ n' = 1 - n",
            "<>[](n = 0) \\/ <>[](n = 1)",
            0,
        ),
    ],
)
def test_walks_with_chance_or_registers(step: str, formula: str, status: int) -> None:
    body = f"VARIABLE n\nInit == n = 0 /\\ TLCSet(1, 0)\nNext == {step}\nGoal == {formula}"
    Path("Test.tla").write_text(module_text(body))
    result = run(BEHAVIOUR + "PROPERTY Goal", "-simulate num=3 -depth 8 -deadlock")
    assert result.exit == status, result
    assert ("cannot be checked exactly" in str(result)) == (status == 0)
    if status:
        assert re.search(r"<Next line .*\nn = [56]\n\nState \d: Stuttering", str(result))
    assert spectrace.simulate("Test.tla", traces=3, depth=8, deadlock=False).exit == status


@pytest.mark.slow
def test_a_false_periodic_formula_has_counts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(periodic, "FIRST_SECONDS", 0)
    Path("Test.tla").write_text(module_text(BODY.partition("Prints")[0] + "Never == FALSE"))
    result = run("INIT Init NEXT Endless _PERIODIC Never")
    assert result.exit == 10
    assert re.search(r"is false.\n(\d+) states generated, \1 distinct states found", str(result))


def test_the_fields_of_the_configuration_have_one_order() -> None:
    Path("Test.tla").write_text(module_text('ASSUME PrintT(TLCGet("config"))'))
    fields = re.findall(r"(\w+) \|->", str(run("")))
    assert fields == ["mode", "deadlock", "worker", "seed", "depth", "traces", "install"]


def test_a_spec_that_exits_has_no_verdict() -> None:
    result = run("INIT Init NEXT Exits", "-nowarning -suppressMessages 1000")
    assert (result.exit, result.verdict) == (0, "unknown")
    assert "cut short" in str(result) and SUCCESS not in str(result)
    assert run("INIT Init NEXT Exits POSTCONDITION Deep").exit == 10


def test_a_failed_audit_stays_loud(monkeypatch: pytest.MonkeyPatch) -> None:
    def refute(*_: Any) -> None:
        raise Disagreement("a planted one")

    monkeypatch.setattr(search, "check_model", refute)
    result = run(BEHAVIOUR)
    assert result.exit == 71 and "Error: the reference interpreter refutes" in str(result)


@pytest.mark.parametrize(
    ("body", "status", "text"),
    [
        ("ASSUME 1 > 2", 10, "Assumption line 3, col 8 to line 3, col 12 of module Test is false."),
        ("E == <<>>[1]\nASSUME 1 > E", 10, "Evaluating assumption line 4, col 8 to line 4, col 12"),
        ("ASSUME\t1 > 2", 10, "Assumption line 3, col 9 to line 3, col 13 of"),
        ("ASSUME absent", 150, "absent"),
        ("CONSTANT N", 151, "The constant parameter N is not assigned a value"),
        ('ASSUME Print("sum", 1 + 2) = 3', 0, '\n"sum"  3\n'),
    ],
)
def test_a_module_with_crlf_and_a_byte_order_mark(body: str, status: int, text: str) -> None:
    Path("Test.tla").write_text(module_text(body), encoding="utf-8-sig", newline="\r\n")
    result = run("")
    assert (result.exit, text in str(result)) == (status, True), result


def test_a_stale_translation_is_checked_with_a_warning() -> None:
    algorithm = "(* --algorithm Count { variable n = 0; { Step: n := 1 } } *)"
    path = Path("Test.tla")
    path.write_text(module_text(algorithm))
    assert spectrace.tlc(["-nocfg", "Test"], translate=True).exit == 0
    assert "Warning" not in str(run("SPECIFICATION Spec", "-inv n<2"))
    path.write_text(path.read_text().replace("n := 1", "n := 2"))
    result = run("SPECIFICATION Spec", "-inv n<2 -nowarning")
    assert result.exit == 0
    assert re.search("Warning: Test.tla:3: the translation is stale.*--translate", str(result))


def test_libraries_and_files() -> None:
    for name in ("Library", "Classes"):
        Path(name).mkdir()
        Path(name, f"{name}.tla").write_text(f"---- MODULE {name} ----\nIn{name} == 1\n====")
    with ZipFile("modules.jar", "w") as jar:
        jar.writestr("Packed.tla", "---- MODULE Packed ----\nEXTENDS Classes\n====")
    body = 'ASSUME JsonSerialize("out.json", <<InLibrary, InClasses>>) /\\ PrintT("aside")'
    Path("Test.tla").write_text(module_text(body, "Json, TLC, Library, Packed"))
    result = run(
        "", "-DTLA-Library=none:Library -cp no.jar:modules.jar:Classes tlc2.TLC -userFile log"
    )
    assert result.exit == 0 and "aside" not in str(result)
    assert Path("log").read_text() == '"aside"\n'
    assert Path("out.json").read_text().replace(" ", "").strip() == "[1,1]"


@pytest.mark.parametrize(
    ("words", "text"),
    [
        ("", "Missing input TLA+ module."),
        ("A B", "more than one input files: A and B"),
        ("-wrokers 2 A", "unrecognized option: -wrokers\ndid you mean `-workers`?"),
        ("A -config", "-config needs a path"),
        ("-workers 0 A", "-workers needs a number of at least 1, not 0"),
        ("-depth A", "-depth needs a whole number, not `A`"),
        ("-Xmxlots A", "-Xmx needs a size such as 4G"),
        ("-simulate num=1,sched=rl A", "-simulate sched=rl is not supported"),
        ("-simulate file=walk A", "needs num="),
        ("-postcondition Done A", "needs Module!Operator"),
        ("-Dtlc2.tool.impl.ModelConfig.nosymmetry=true A", "nosymmetry is not supported"),
        ("-userFile . A", "-userFile .: is a directory"),
        *((f"{name} A", f"{name} is not") for name, x in FLAGS.items() if x.support == "refused"),
    ],
)
def test_bad_command_lines(words: str, text: str) -> None:
    result = spectrace.tlc(words.split())
    assert (result.exit, text in str(result)) == (1, True), result


def test_ignored_flags_change_no_setting() -> None:
    words = "-XX:+UseParallelGC -Xss8m -jar tla2tools.jar -fp 7 -fpmem .5 -cleanup -note Test.tla"
    assert parse_arguments(words.split()) == parse_arguments(["Test"])
    assert parse_arguments(["-Xmx3g", "Test"]).max_memory == 3 << 30


def test_the_command_passes_on_its_words(capsys: pytest.CaptureFixture[str]) -> None:
    Path("Other.cfg").write_text("INIT Init NEXT Climb")
    assert run_command(["tlc", "-checkpoint", "0", "Test", "-config", "Other"]) == 11
    assert "Deadlock reached." in capsys.readouterr().out
    assert run_command(["tlc", "--json", "-config", "Other", "Test"]) == 11
    assert capsys.readouterr().out.startswith('{"verdict":"deadlock","exit":11,')


@pytest.mark.slow
def test_simulation() -> None:
    result = run(BEHAVIOUR, "-generate num=2,file=walk -workers 2 -depth 5 -seed -1")
    assert (result.exit, result.verdict) == (0, "nothing_found")
    assert "21 states checked, 4 traces generated" in str(result)
    assert len(list(Path().glob("walk_*"))) == 4
    assert re.findall(r"n = (\d)", Path("walk_1_1").read_text()) == list("012301")
    result = run(BEHAVIOUR + "INVARIANT Small", "-simulate")
    assert result.exit == 12 and "State 1: <Init line 4, col 9 to" in str(result)
    result = run("INIT Init NEXT Exits POSTCONDITION Deep", "-simulate")
    assert result.exit == 10 and "cut short" in str(result)


@pytest.mark.slow
def test_a_simulation_checks_the_liveness_of_all_walks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(early_liveness.TimeShare, "available", 0.0)
    monkeypatch.setattr(early_liveness, "BATCH_STATES", 1)
    monkeypatch.setattr(early_liveness, "LEAST_SECONDS", 0.0)
    monkeypatch.setattr(early_liveness, "shorten_end", lambda end, _: end)
    result = run("SPECIFICATION Fair PROPERTY Returns", "-simulate num=7 -depth 9 -continue")
    assert result.exit == 0 and "Returns: no lasso in 7 walks" in str(result)
    assert "despite -continue" in str(result)
    result = run("SPECIFICATION Fair PROPERTY Undefined", "-simulate num=1")
    assert (result.exit, result.verdict) == (255, "spec_fault")
    assert run("SPECIFICATION Fair PROPERTY Refused", "-simulate num=1").exit == 151


@pytest.mark.slow
def test_a_simulation_of_no_walks_ends() -> None:
    assert run(BEHAVIOUR + "INVARIANT Small", "-simulate num=0").exit == 12
    assert not spectrace.simulate("Test.tla", traces=0).traces


@pytest.mark.slow
def test_an_endless_search_is_stopped_and_recovered() -> None:
    Path("Test.cfg").write_text("INIT Init NEXT Endless")
    words = command("tlc", "-checkpoint", "1", "-metadir", "meta", "Test")
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True, env=environment()) as process:
        assert process.stdout
        progress = next(line for line in process.stdout if line.startswith("Progress"))
        process.send_signal(signal.SIGINT)
        rest = process.stdout.read()
    assert process.returncode == 130
    assert re.fullmatch(r"Progress\(\d+\) at .*: [\d,]+ states generated .* on queue.\n", progress)
    assert "cut short by Ctrl-C" in rest and SUCCESS not in rest
    (checkpoint,) = re.findall(r"Checkpointing of run (meta/.*)", rest)
    result = run("INIT Init NEXT Endless", f"-Dtlc2.TLC.stopAfter=1 -recover {checkpoint}")
    assert (result.exit, result.verdict) == (0, "unknown")
    assert "cut short by the time limit" in str(result) and SUCCESS not in str(result)
    assert "Starting recovery from checkpoint meta/" in str(result)


@pytest.mark.slow
def test_a_finished_search_leaves_no_checkpoint() -> None:
    assert run(BEHAVIOUR, "-checkpoint 5").verdict == "holds"
    notes = "Notes == TLCSet(1, n) /\\ TLCGet(1) = n"
    Path("Test.tla").write_text(module_text(BODY.partition("Prints")[0] + notes))
    result = run(BEHAVIOUR + "CONSTRAINT Notes", "-checkpoint 5")
    assert result.verdict == "holds" and "Warning: No checkpoints are made" in str(result)
    assert not Path("states").exists()
