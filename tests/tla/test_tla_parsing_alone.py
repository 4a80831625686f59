"""`spectrace tlc --parse`: SANY's flags, output and exit codes."""

from __future__ import annotations

import random
import re
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from exports import tlc
from tiers import chunks
from tla_text import module_text

from spectrace.cli import run

MODULES = Path(__file__).parent / "modules"
ALGORITHM = "(* --algorithm A { variable n = 0; { a: n := n + 1 } } *)"
PROOF = """THEOREM Sum == ASSUME NEW n \\in Nat PROVE [a |-> n].a + One > 0
<1> DEFINE Twice(k) == k + k
<1>1. PICK m \\in Nat : Twice(m) >= n
  BY SMT, NatInduction DEF One
<1> QED BY <1>1"""
Parse = Callable[..., tuple[int, str]]


@pytest.fixture
def parse(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> Parse:
    """Parses Test.tla, which is written first if there is a body."""
    monkeypatch.chdir(tmp_path)

    def call(body: str | None, *flags: str, file: str = "Test.tla") -> tuple[int, str]:
        if body is not None:
            Path(file).write_text(module_text(body))
        capsys.readouterr()
        return run(["tlc", "--parse", *flags, file]), capsys.readouterr().out

    return call


def write_module(path: str, body: str) -> None:
    Path(path).parent.mkdir(exist_ok=True)
    Path(path).write_text(f"---- MODULE {Path(path).stem} ----\n{body}\n====\n")


@pytest.mark.parametrize(
    "body",
    [
        "CONSTANT N\nVARIABLE x",
        "Large == 340282366920938463463374607431768211456",
        "f[a, b \\in Nat] == a\nA == f[1, 2] + f[<<1, 2>>]",
        f"INSTANCE NaturalsInduction\nOne == 1\n{PROOF}",
        "INSTANCE WellFoundedInduction\nA == IsWellFoundedOn({}, {})",
        "(* --algorithm Unfinished { *)",
    ],
)
def test_a_valid_module_needs_no_model(parse: Parse, body: str) -> None:
    code, output = parse(body, "-error-codes")
    assert code == 0
    assert output.splitlines()[-2:] == [
        f"Parsing file {Path.cwd() / 'Test.tla'}",
        "Semantic processing of module Test",
    ]


@pytest.mark.parametrize(
    ("body", "spans", "message"),
    [
        ("A == one + two", [(3, 6, 8), (3, 12, 14)], "Unknown operator: `two'."),
        ("A == one\nA == 1", [(3, 6, 8), (4, 1, 1)], "already defined"),
        ("INSTANCE TLAPS\nA == one", [(4, 6, 8)], "Unknown operator: `one'."),
        (f"INSTANCE TLAPS\n{PROOF}", [(4, 57, 59), (7, 28, 30)], "Unknown operator: `One'."),
        ("THEOREM TRUE BY Lemma", [(3, 17, 21)], "Unknown operator: `Lemma'."),
        ("A == Len(1, 2)", [(3, 6, 14)], "takes 1 argument"),
        ("f[a \\in Nat] == a\nA == f[1, 2]", [(4, 6, 12)], "takes 1 argument"),
        ("VARIABLE x\nA == x''", [(4, 6, 7)], "cannot be an action"),
        ("A == \\E n \\in []TRUE : n", [(3, 15, 20)], "cannot be a temporal"),
    ],
)
def test_semantic_errors(
    parse: Parse, body: str, spans: list[tuple[int, int, int]], message: str
) -> None:
    code, output = parse(body)
    assert code == 0 and f"Semantic errors:\n\n*** Errors: {len(spans)}\n" in output
    assert message in output
    assert re.findall("^line .*", output, re.MULTILINE) == [
        f"line {line}, col {first} to line {line}, col {last} of module Test"
        for line, first, last in spans
    ]
    assert parse(body, "-error-codes") == (4, output)
    assert parse(body, "-s", "-error-codes")[0] == 0


@pytest.mark.parametrize(
    ("body", "pattern"),
    [
        ("A == (1", r"\*\*\*Parse Error\*\*\*\n.* at line 3, column 6 "),
        ('A == "a', r"Lexical error at line 3, column 6\. "),
        ("A == one\nINSTANCE Nowhere", "source file for module Nowhere imported in module Test"),
        ("INSTANCE Test", "import each other"),
    ],
)
@pytest.mark.parametrize("flags", [(), ("-s",)])
def test_errors_of_syntax(parse: Parse, body: str, pattern: str, flags: tuple[str, ...]) -> None:
    code, output = parse(body, *flags)
    assert code == 255 and re.search(pattern, output)
    assert "Fatal errors while parsing TLA+ spec in file Test.tla" in output


def test_levels_can_be_left_out(parse: Parse) -> None:
    assert parse("VARIABLE x\nA == x''", "-l", "-error-codes")[0] == 0
    assert parse("A == x", "-l", "-error-codes")[0] == 4


def test_files(parse: Parse) -> None:
    write_module("lib/Broken.tla", "A == (")
    write_module("lib/Wrong.tla", "A == one")
    output = parse("INSTANCE Broken", "-DTLA-Library=nowhere:lib")[1]
    assert f"Parsing file {Path.cwd()}/lib/Broken.tla\n***Parse Error***" in output
    output = parse("INSTANCE Wrong", "-DTLA-Library=lib")[1]
    assert "Semantic processing of module Wrong\nSemantic errors:" in output
    assert parse(None, "lib/Wrong", file="lib/Wrong.tla")[1].count("Semantic errors") == 2
    assert parse(None, file="Gone")[1].endswith("Cannot find the specified file Gone.\n")
    code, output = parse("", file="Other.tla")
    assert code == 255 and "is called Test" in output


@pytest.mark.parametrize(
    "flags", ["-x", "-d", "-suppressMessages 4200", "-messagesAsErrors 4802", "-messagesAsErrors"]
)
def test_bad_flags(parse: Parse, flags: str) -> None:
    code, output = parse("", *flags.split())
    assert code == 255 and "Parsing file" not in output


def test_warnings(parse: Parse) -> None:
    write_module("Other.tla", "A == 2")
    code, output = parse("A == 1\nINSTANCE Other", "-error-codes")
    assert code == 0 and "*** Warnings: 1\n\nline 4, col 1 to" in output
    assert "Warnings" not in parse(None, "-suppressMessages", "4801")[1]
    assert parse(None, "-error-codes", "-messagesAsErrors", "4800")[0] == 0
    assert parse(None, "-error-codes", "-messagesAsErrors", "4800,4801")[0] == 4


@pytest.mark.parametrize(
    ("old", "new", "warning"),
    [
        ("n := n + 1", "n := 2", "The PlusCal algorithm"),
        ("n' = n + 1", "n' = 2", "The TLA+ transl"),
    ],
)
def test_a_change_after_translating(parse: Parse, old: str, new: str, warning: str) -> None:
    """The editor asks before it overwrites a translation that was edited."""
    path = Path("Test.tla")
    path.write_text(module_text(ALGORITHM))
    assert run(["tlc", "--translate", "Test.tla"]) == 0
    assert "Warnings" not in parse(None)[1]
    path.write_text(path.read_text().replace(old, new))
    code, output = parse(None, "-error-codes")
    assert code == 0 and "*** Warnings: 1" in output and warning in output
    assert parse(None, "-error-codes", "-messagesAsErrors", "4803,4804")[0] == 2


def damage(text: str, draw: random.Random) -> str:
    """Changes one name after the first two lines."""
    start = len("".join(text.splitlines(keepends=True)[:2]))
    names = list(re.compile(r"(?<![\\\w])[A-Z]?[a-z]\w*").finditer(text, start))
    name = draw.choice(names)
    other = draw.choice(names)[0]
    new = draw.choice([other, other, f"{name[0]}x", f"{name[0]}(1)", f"({name[0]})''", "", "1"])
    if "QED" in text:  # of a proof, only the names are checked
        new = f"{name[0]}x"
    return text[: name.start()] + new + text[name.end() :]


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("chunk", chunks(10))
def test_sany_agrees_on_damaged_modules(parse: Parse, chunk: int) -> None:
    jar = tlc.jar()
    draw = random.Random(chunk)
    shutil.copy(MODULES / "Counter.tla", ".")
    names = ("Counter", "Instances", "Orders", "Recursion", "Replacements")
    texts = [(MODULES / f"{name}.tla").read_text() for name in names]
    texts.append(module_text(f"One == 1\n{PROOF}".replace("SMT, NatInduction", "One = 1")))
    files = [f"Case{number}.tla" for number in range(150)]
    for file in files:
        text = damage(draw.choice(texts), draw)
        Path(file).write_text(re.sub(r"MODULE \w+", f"MODULE {Path(file).stem}", text, count=1))
    program = Path(__file__).with_name("Parses.java")
    command = [*tlc.JAVA, *tlc.SHORT, f"-Djava.io.tmpdir={Path.cwd()}", "-cp", jar, str(program)]
    answers = subprocess.check_output(
        command, input="\n".join(files), text=True, timeout=tlc.TIMEOUT_SECONDS
    ).split()
    accepted = {file for file, answer in zip(files, answers, strict=True) if answer == "true"}
    assert {file for file in files if parse(None, "-error-codes", file=file)[0] == 0} == accepted
    assert 10 < len(accepted) < 100
