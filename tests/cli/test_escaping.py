"""Control characters from a file reach neither a terminal nor a generated file."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path

import pytest
from called import Command

import spectrace
from spectrace.core.base.escaping import quote_line
from spectrace.core.base.styled_text import Text
from spectrace.core.report.text.terminal import wrap_lines

BAD = "\x1b[2J\x9b\x07\u202e"
RAW = re.compile("\x1b\\[2J|[\x9b\x07\u202e]")
ESCAPED = re.compile(r"\\+(x1b|u001b)")
MODULE = f"""---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE s
Init == s = "a"
Next == s' = "{BAD}" /\\ PrintT(s')
Inv == s = "a" \\* {BAD}
====
"""
SPEC = f"""# {BAD}
protocol flag

var on: bool = false

action Set
    on := true

invariant Off: not on  # {BAD}
"""
STOCK = """protocol stock
sort Order
var held: set[Order] = {}
action Hold(o: Order)
    require o not in held
    held += {o}
invariant Few: len(held) < 2 or held == {}
instance two: Order = 2
"""
PROGRAM = f"input(); print({BAD!a}, flush=True); input()"
FILES = {
    "M.tla": MODULE,
    "M.cfg": "INIT Init NEXT Next INVARIANT Inv",
    "Loose.cfg": "INIT Init NEXT Next",
    "Wrong.cfg": f'"{BAD}"',
    "Broken.tla": MODULE.replace("MODULE M", "MODULE Broken").replace("Inv ==", f"Inv == {BAD}"),
    "flag.spec": SPEC,
    "broken.spec": SPEC.replace("not on", f"{BAD}"),
    "field.log": json.dumps({"ev": "Next", BAD: 1}),
    "value.log": json.dumps({"ev": "Next", "s": BAD + "x"}, ensure_ascii=False),
    "event.log": json.dumps({"ev": BAD}),
    "twice.log": '{"ev": "Next", KEY: 1, KEY: 2}'.replace("KEY", json.dumps(BAD)),
    "table.log": f"ev,x{BAD}\nNext,1\n",
    "text.log": f"{BAD}\n",
    "binding.toml.txt": f"{json.dumps(BAD)} = 1",
    "rules.txt": """line = '^(?P<text>.*)$'\n[[event]]\nmatch = { text = '.' }\ngive = { t = "text" }""",
    "history.log": "\n".join(
        json.dumps({"process": BAD, "type": kind, "f": f, "value": value, BAD: 0})
        for f, value in [("write", 1), ("read", BAD)]
        for kind in ("invoke", "ok")
    ),
    "trace.itf.json": json.dumps({"vars": [BAD], "states": [{BAD: 1}, {BAD: BAD}]}),
    "program.py": PROGRAM,
    "stock.spec": STOCK,
    "stock.txt": '[sizes]\nOrder = { from = "o" }\n[names]\no = "Order = o"\n[[event]]\nwhen = "true"\ndo = "Hold"',
    "again.log": "\n".join([json.dumps({"o": BAD})] * 2),
    "many.log": "\n".join(json.dumps({"o": BAD + x}) for x in "ab"),
}
COMMANDS = [
    "check M.tla --engine python",
    "check M.tla --engine python --html out",
    "check M.tla --engine python --json",
    "check M.tla --config Wrong.cfg",
    "check Broken.tla",
    "check M.tla --config Wrong.cfg --brief",
    "check M.tla --config Wrong.cfg --json",
    "check broken.spec",
    "scenario M.tla Next",
    "export M.tla --to dot",
    "export M.tla --to itf -o out",
    "tlc M -dump out",
    "tlc M -tool -dumpTrace tla out.tla",
    "tlc M -config Wrong.cfg",
    "validate M.tla field.log --config Loose.cfg",
    "validate M.tla value.log --config Loose.cfg",
    "validate M.tla event.log",
    "validate M.tla twice.log",
    "validate M.tla table.log --config Loose.cfg",
    "validate M.tla field.log --binding binding.toml.txt",
    "validate stock.spec again.log --binding stock.txt",
    "validate stock.spec many.log --binding stock.txt",
    "new --binding field.log",
    "new --binding value.log --spec M.tla -o out",
    "extract rules.txt text.log",
    "linearizable history.log",
    "show trace.itf.json",
    "drive M.tla --verbose -- PYTHON program.py",
]


@pytest.fixture(autouse=True)
def folder(cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        Path(name).write_text(text + "\n" * name.endswith(".log"), encoding="utf-8")


@pytest.mark.parametrize("command", COMMANDS)
def test_a_command_escapes_them(cli: Command, command: str) -> None:
    outcome = cli(*(word.replace("PYTHON", sys.executable) for word in command.split()))
    generated = [path.read_text(encoding="utf-8") for path in Path().glob("out*")]
    output = "".join([outcome.out, outcome.err, *generated])
    assert not RAW.search(output)
    assert ESCAPED.search(output), output
    if "--json" in command:
        assert json.loads(outcome.out)


@pytest.mark.parametrize("command", [x for x in COMMANDS if re.match("validate|linear|show", x)])
def test_a_line_break_in_a_name_begins_no_line(cli: Command, command: str) -> None:
    for name, text in FILES.items():
        Path(name).write_text(text.replace("\\u001b", "\\nholds") + "\n", encoding="utf-8")
    outcome = cli(*command.split())
    assert not re.search("^ *holds", outcome.out + outcome.err, re.MULTILINE)


def test_a_line_break_begins_no_line_in_the_library() -> None:
    name = "a\n::error::b"
    Path("again.log").write_text(f"{json.dumps({'o': name})}\n" * 2)
    result = spectrace.validate("stock.spec", "again.log", binding="stock.txt")
    assert (result.verdict, result.exit) == ("reject", 14)
    watcher = spectrace.watch("stock.spec")
    watcher.did("Hold", o=name)
    with pytest.raises(spectrace.Error) as raised:
        watcher.did("Hold", o=name)
    for text in map(str, (result, raised.value, watcher.seen)):
        assert "a\\n::error::b" in text and "\n::" not in text


def test_a_line_break_in_an_argument_begins_no_line(cli: Command) -> None:
    name = "a\n::error::b"
    Path(f"{name}.spec").write_text(SPEC.replace("not on", "off"), encoding="utf-8")
    for code, *words in [
        (2, "check", f"{name}.spec"),
        (2, "check", f"{name}.spec", "--brief"),
        (1, "test", f"{name}.spec"),
        (1, "validate", "stock.spec", name, "--binding", "stock.txt"),
    ]:
        outcome = cli(*words)
        text = outcome.out + outcome.err
        assert outcome.code == code and "a\\n::error" in text and not re.search("\n *::", text)


def test_wrapping_begins_no_line_with_a_command() -> None:
    for length in range(1, 60):
        line = Text(f"{'x' * length} is, ::error::b and so on" + " and on" * 9)
        parts = [part.plain.lstrip() for part in wrap_lines([line], 40)]
        assert " ".join(parts) == line.plain and len(parts) > 1
        assert not any(part.startswith("::") for part in parts)


def test_a_value_is_no_link_and_no_annotation(cli: Command) -> None:
    value = "\\\\[open](1)\u2028::error::b"
    Path("M.tla").write_text(MODULE.replace(BAD, value, 1), encoding="utf-8")
    outcome = cli("test", "M.tla", "--sarif", "out.sarif", "--github")
    assert outcome.code == 1 and "violates Inv" in outcome.out
    assert sum(line.startswith("::") for line in outcome.out.splitlines()) == 1
    (result,) = json.loads(Path("out.sarif").read_text())["runs"][0]["results"]
    text = result["message"]["text"]
    assert "[" not in re.sub(r"\\.", "", text)
    assert "\\\\[open](1)" in re.sub(r"\\(.)", r"\1", text)


def test_a_coloured_report_escapes_them(cli: Command, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.delenv("NO_COLOR", raising=False)
    output = cli("check", "M.tla", "--engine", "python").out
    assert ESCAPED.search(output) and not RAW.search(output)


def test_the_texts_of_results_and_errors_escape_them() -> None:
    assert not RAW.search(str(spectrace.check("M.tla", engine="python")))
    for call in (lambda: spectrace.check("Broken.tla"), lambda: spectrace.check(f"{BAD}.spec")):
        with pytest.raises(spectrace.Error, match=ESCAPED) as raised:
            call()
        assert not RAW.search(str(raised.value))


@pytest.mark.slow
def test_formatting_keeps_them(cli: Command) -> None:
    Path("flag.spec").write_text(SPEC.replace(" := ", ":="), encoding="utf-8")
    assert cli("fmt", "flag.spec", "-o", "-").out.count(BAD) == 2
    assert "changed" in cli("fmt", "flag.spec").out
    assert Path("flag.spec").read_text(encoding="utf-8").count(BAD) == 2


def test_carets_stay_below_their_text() -> None:
    assert quote_line("a\x1bb cd e", 4, 6) == ("a\\x1bb cd e", "       ^^")
    assert quote_line("ab", 2, 3) == ("ab", "  ^")
