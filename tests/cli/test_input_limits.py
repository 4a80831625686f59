"""Input beyond reason is refused with its place, and a time limit covers reading."""

from __future__ import annotations

import json
import random
import re
import sys
from functools import partial
from importlib import import_module
from pathlib import Path

import pytest
from called import Command
from tla_text import module_text

from spectrace.core.base import deadline, escaping
from spectrace.core.base.nesting import MAX_NESTING, NestingError, limit_json
from spectrace.core.spec.language.parsing import parse
from spectrace.core.tla.language.load import load
from spectrace.core.tla.language.nesting import MAX_LISTS, MAX_PROOFS

MANUAL = Path(__file__).parents[2] / "internals/limits.md"
CONSTANTS = [  # in the order of the manual's table
    "spectrace.core.base.nesting MAX_NESTING",
    "spectrace.core.base.nesting MAX_NESTING",
    "spectrace.core.tla.language.nesting MAX_LISTS",
    "spectrace.core.tla.language.nesting MAX_PROOFS",
    "spectrace.core.base.thread_stack PASS_DEPTH",
    "spectrace.core.spec.typed.depth READ_DEPTH",
    "spectrace.core.spec.language.building.expressions MAX_DIGITS",
    "spectrace.core.tla.semantics.values MAX_INT",
    "spectrace.core.models.plain.scalars MAX_DIGITS",
    "spectrace.logs.events.compiler MAX_DEPTH",
    "spectrace.logs.events.compiler MAX_LENGTH",
    "spectrace.logs.events.regex MAX_PATTERN",
    "spectrace.logs.events.functions MAX_ITEMS",
    "spectrace.drivers.process.child MAX_LINE_BYTES",
    "spectrace.core.explorer.server MAX_REQUEST",
    "spectrace_impl.runtime.wire MAX_FRAME",
    "spectrace_impl.runtime.wire MAX_SHORT_FRAME",
]
COUNTER = "VARIABLE n\nInit == n = 0\nStep == n' = (n + 1) % 3\n"
DEEP = "[" * 60_000 + "]" * 60_000


@pytest.fixture(autouse=True)
def folder(cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write_module("Safe == n < 3")
    Path("Test.cfg").write_text("INIT Init NEXT Step INVARIANT Safe")
    Path("run.log").write_text('{"ev": "Step"}\n')


def write_module(body: str) -> None:
    Path("Test.tla").write_text(module_text(COUNTER + body, "Naturals, Json"), encoding="utf-8")


def test_the_manual_has_the_figures_of_the_code() -> None:
    section = MANUAL.read_text().partition("## Limits on input")[2].partition("\n## ")[0]
    figures = [int(x.replace(",", "")) for x in re.findall(r"\| ([\d,]+) \|", section)]
    assert figures == [getattr(import_module(x.split()[0]), x.split()[1]) for x in CONSTANTS]
    assert f"take {deadline.MIN_LOADING_SECONDS} seconds" in section
    assert f"at most {escaping.MAX_QUOTED_LINE} characters" in section


def test_only_brackets_outside_of_strings_count() -> None:
    draw = random.Random(0)
    for _ in range(40):
        depth = MAX_NESTING + draw.randint(-1, 1)
        text = "0"
        for _ in range(depth):
            word = json.dumps("".join(draw.choices('[]{}"\\ é', k=draw.randint(0, 3))))
            text = draw.choice([f"[{word},\n{text}]", f"{{{word}:\n{text}}}"])
        data = draw.choice([text, text.encode()])
        if depth <= MAX_NESTING:
            assert limit_json(data) is data
            continue
        with pytest.raises(NestingError) as raised:
            limit_json(data)
        assert raised.value.line == depth


def nest_proofs(depth: int) -> str:
    steps = [f"<{level}>1. TRUE\n" for level in range(1, depth + 1)]
    steps += [f"<{level}> QED BY <{level}>1\n" for level in range(depth, 0, -1)]
    return "THEOREM TRUE\n" + "".join(steps)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "before, after, limit",
    [
        ("(", ")", MAX_NESTING),
        ("<<", ">>[1]", MAX_NESTING),
        ("\\/ ", "", MAX_LISTS),
        ("∧ ~", "", MAX_LISTS),
        ("\\/ IF n = 9 THEN FALSE ELSE ", "", MAX_LISTS),
        ("/\\ \\E _ \\in {1} : ", "", MAX_LISTS),
    ],
)
def test_nesting_in_tla(cli: Command, before: str, after: str, limit: int) -> None:
    def nest(depth: int) -> str:
        openings = (before.replace("_", f"k{i}") for i in range(depth))
        return "Safe == " + "".join(openings) + "n < 3" + after * depth

    write_module(f"{nest(limit)}\n{nest_proofs(MAX_PROOFS)}")
    assert load("Test.tla").model.invariants
    write_module(nest(limit + 1))
    outcome = cli("check", "Test.tla")
    assert outcome.code == 2
    assert re.search(rf"E109.* {limit} levels\n --> Test.tla:6:", outcome.err)
    assert len(outcome.err) < 1000


@pytest.mark.slow
def test_what_is_long_but_flat_is_read() -> None:
    infix = " /\\ ".join(["n < 3", "(n >= 0)", "<<n>> # <<>>", '"(" # ""'] * MAX_LISTS)
    lists = " \\/ ".join(["(/\\ TRUE)"] * (MAX_LISTS + 1))
    proofs = "THEOREM TRUE\n" + "<1> TRUE\n<+> QED OBVIOUS\n" * 2 * MAX_PROOFS + "<1> QED OBVIOUS\n"
    comments = "(* ( " * 2000 + " *)" * 2000
    write_module(f"Safe == {infix}\nOther == {lists}\n{proofs}{nest_proofs(3) * 60}{comments}")
    assert load("Test.tla").expression(f"1 {comments} \\* (((").data == 1


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "body, line",
    [
        (nest_proofs(400), 7 + MAX_PROOFS),
        ("THEOREM TRUE\n" + "<+> TRUE\n" * 400, 7 + MAX_PROOFS),
        ("THEOREM TRUE\n" + "PROOF <*> TRUE\n" * 400, 7 + MAX_PROOFS),
        ("Safe == " + "IF n = 9 THEN TRUE ELSE\n" * 4000 + " TRUE", 6),
        ("Safe == " + "\n ~" * 4000 + "TRUE", 6),
    ],
    ids=range(5),
)
def test_other_nesting_in_tla(cli: Command, body: str, line: int, request) -> None:
    request.addfinalizer(partial(sys.setrecursionlimit, sys.getrecursionlimit()))
    sys.setrecursionlimit(1000)  # other tests raise it, and then deeper modules are read
    write_module(body)
    assert re.search(rf"E109.*\n *--> Test.tla:{line}:", cli("check", "Test.tla").err)


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "body",
    [
        *("Safe == " + f"/\\ {word} " * 400 + "TRUE" for word in ("n @@", "[ ]", "LET", "}", "'")),
        "THEOREM TRUE BY <999>1\n" + nest_proofs(400),
        nest_proofs(400).replace("<", "<0000000000"),
        "THEOREM TRUE\n" + ": PROOF THEOREM <*> TRUE\n" * 400,
    ],
    ids=range(8),
)
def test_nesting_that_is_hard_to_see(cli: Command, body: str) -> None:
    """Each of these texts overruns the buffer of the parser's scanner."""
    write_module(body)
    assert cli("check", "Test.tla").code == 2


VALIDATE = "validate Test.tla input"


@pytest.mark.parametrize(
    "command, text",
    [
        (VALIDATE, '{"ev": "Step"}\n{"ev": "Step", "n": DEEP}\n'),
        (VALIDATE, '{"ev": "Step"}\n{"ev": NaN, "n": DEEP}\n'),
        (VALIDATE, '[\n{"ev": "Step", "n": DEEP}]'),
        (VALIDATE, '{"columns": ["ev"],\n"data": DEEP}'),
        (VALIDATE, "ev,n\nStep,DEEP\n"),
        (VALIDATE, '{"resourceSpans":\nDEEP}'),
        ("validate Test.tla run.log --binding input", "# '[\nignore = DEEP"),
        ("check Test.tla --config input", "CONSTANT S =\n" + "{" * 9000),
        ("new --binding input", '{"ev": "Step"}\n{"n": DEEP}\n'),
        ("linearizable input", "{:process 1}\n{:value DEEP}"),
        ("linearizable input", '[{"process": 1},\n{"value": DEEP}]'),
        ("linearizable input", '{\n"history": DEEP}'),
        ("linearizable input", "process,value\n1,DEEP\n"),
        ("show input", '{"vars": ["n"],\n"states": [{"n": DEEP}]}'),
    ],
    ids=range(14),
)
def test_nesting_in_data(cli: Command, command: str, text: str) -> None:
    name = "input.itf.json" if "states" in text else "input"
    Path(name).write_text(text.replace("DEEP", DEEP))
    outcome = cli(*command.replace("input", name).split())
    assert outcome.code in (1, 2)
    assert f"{name}:2:" in outcome.err
    assert "nested too deeply: the limit is 500 levels" in outcome.err


def test_nesting_in_json_that_a_module_reads(cli: Command) -> None:
    Path("data.json").write_text(f"1\n{DEEP}\n")
    write_module('Safe == ndJsonDeserialize("data.json") # <<>>')
    outcome = cli("check", "Test.tla", "--engine", "python")
    assert outcome.code == 75
    assert "data.json:2: nested too deeply" in outcome.out


def test_nesting_in_the_answer_of_a_program(cli: Command) -> None:
    program = "input(); print('[' * 60000, flush=True); input()"
    outcome = cli("drive", "Test.tla", "--", sys.executable, "-c", program)
    assert outcome.code == 1
    assert "nested too deeply" in outcome.err


@pytest.mark.parametrize("token", ["7" * 50_000, "a" * 50_000, "1" + " " * 50_000 + "?"], ids=len)
def test_an_error_on_a_long_line_has_an_excerpt(cli: Command, token: str) -> None:
    write_module(f"Safe == n < {token}")
    Path("long.spec").write_text(f"protocol long\nvar n: 0..2 = 0\ninvariant Safe: n < {token}\n")
    for name in ("Test.tla", "long.spec"):
        error = cli("check", name).err
        assert len(error) < 3000
        quoted, carets = re.search(r"\d \| (.*)\n +\| (.*)", error).groups()
        assert quoted[carets.index("^")] in "7a?1n"


@pytest.mark.slow
def test_a_time_limit_stops_the_parser_of_tla(cli: Command) -> None:
    write_module("Safe == n" + "+1" * 200_000 + " > 0")  # the parser would need many minutes
    assert cli("check", "Test.tla", "--time-limit", "500ms").code == 20


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    "command",
    [
        "check SPEC",
        "simulate SPEC",
        "test SPEC",
        "prove SPEC",
        "prove SPEC --method bmc --faults lose",
        "scenario SPEC Step",
        "weaken SPEC",
        "export SPEC --to smt2",
        "validate SPEC run.log",
        "linearizable history.log --object SPEC",
        "drive driver.py",
    ],
)
@pytest.mark.parametrize("spec", ["Test.tla", "endless.spec"])
def test_a_time_limit_covers_reading(cli: Command, monkeypatch, command: str, spec: str) -> None:
    def parse_forever(source: object) -> None:
        while True:
            pass

    if spec == "Test.tla" and "--faults" in command:
        assert cli(*command.replace("SPEC", spec).split()).code == 1  # not for TLA+
        return
    monkeypatch.setattr(deadline, "MIN_LOADING_SECONDS", 0)
    monkeypatch.setattr(parse, "normalize", parse_forever)
    steps = "".join(f"S{i + 1} == S{i} \\/ S{i}\n" for i in range(60))
    write_module(f"Safe == TRUE\nS0 == Step\n{steps}")
    Path("Test.cfg").write_text("INIT Init NEXT S60 INVARIANT Safe")
    Path("endless.spec").write_text("protocol endless\n")
    Path("history.log").write_text("1 :invoke :write 1\n1 :ok :write 1\n")
    driver = f"from spectrace.testing import Driver\nclass D(Driver, spec={spec!r}): pass"
    Path("driver.py").write_text(driver)
    outcome = cli(*command.replace("SPEC", spec).split(), "--time-limit", "50ms")
    assert outcome.code == 20, outcome
