"""No output replaces an input or a file that the user has written. The flags come from the commands."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
from contextlib import nullcontext
from pathlib import Path
from random import Random
from unittest.mock import Mock

import pytest
from called import Command, environment

import spectrace
from spectrace.cli import COMMANDS, import_command
from spectrace.core.base import outputs
from spectrace.core.base.outputs import (
    INPUTS,
    OUTPUTS,
    check_output,
    guard_input,
    guard_outputs,
    is_same_file,
    is_source,
)

SPEC = """protocol lamp
single process Lamp
    var lit: bool = false
    action Flip
        lit := not lit
invariant Any: lit or not lit
instance one:
    expect holds
"""
MODULE = """---- MODULE Data ----
EXTENDS Json, Naturals
VARIABLE x
Init == x = JsonDeserialize("data.json").n
Next == x' = (x + 1) % 3
Small == x < 2
====
"""
FILES = {
    "lamp.spec": SPEC,
    "lamp.txt": SPEC,  # only its being an input protects it
    "log.ndjson": '{"ev": "Flip"}\n',
    "rules.txt": 'event = [{ do = "Flip" }]\n',
    "extract.txt": "line = '(?P<word>.*)'\n[[event]]\nmatch.word = 'flip'\ngive.ev = \"'Flip'\"\n",
    "node.log": "flip\n",
    "history.ndjson": '{"process": 0, "type": "invoke", "f": "write", "value": 1}\n'
    '{"process": 0, "type": "ok", "f": "write", "value": 1}\n',
    "trace.json": '{"vars": ["x"], "states": [{"x": 1}, {"x": 2}]}',
    "sweep.txt": '[[run]]\nspec = "lamp.spec"\nengine = "python"\n',
    "network.txt": 'links = [{ delay = "1ms" }]\n',
    "driver.py": "from spectrace.testing import Driver, action\n"
    "class Lamp(Driver, spec='lamp.spec'):\n    checks_itself = True\n"
    "    @action\n    def Flip(self, *_): pass\n",
    "Data.tla": MODULE,
    "Data.cfg": "INIT Init NEXT Next INVARIANT Small\n",
    "data.json": '{"n": 0}',
    "lamp.lemmas": "lemma Same: lit == lit\n",
    "binding.toml": 'event = [{ do = "Flip" }]\n',
}
SOURCES = ["lamp.spec", "lamp.lemmas", "Data.tla", "Data.cfg", "binding.toml", "driver.py"]
# For each command with an output, arguments with which it writes all of them.
ARGUMENTS = {
    "new": "--binding log.ndjson --spec lamp.txt",
    "show": "trace.json --as svg",
    "fmt": "lamp.txt",
    "check": "lamp.txt --engine python",
    "test": "lamp.txt",
    "simulate": "lamp.txt --traces 1",
    "scenario": "lamp.txt Flip",
    "prove": "lamp.txt",
    "drive": "driver.py --steps 5 --no-saved",
    "validate": "lamp.txt log.ndjson -b rules.txt",
    "extract": "extract.txt node.log",
    "linearizable": "history.ndjson",
    "run": "lamp.txt --simulate --explore 0 --duration 1s --network network.txt",
    "compare": "raft --condition normal --seed 1 --jobs 1 --network network.txt",
    "sweep": "sweep.txt --jobs 1",
    "export": "lamp.txt --to dot",
}
# Folders in which a command keeps files of its own names, and what is only read but has no output.
OTHER_PATHS = {"save", "resume", "disk", "data", "write_tour", "library", "folder", "start"}
FLAGS = [(name, flag) for name in COMMANDS for flag in import_command(name).command.flags.values()]
WRITING = [(name, flag.spellings[0]) for name, flag in FLAGS if flag.parameter in OUTPUTS]
each_output = pytest.mark.parametrize(("command", "flag"), WRITING)


@pytest.fixture(autouse=True)
def files(cli: Command, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        Path(name).write_text(text)


def assert_unchanged() -> None:
    assert {name: Path(name).read_text() for name in FILES} == FILES


def make_alias(name: str, rng: Random) -> str:
    """Another name of a file."""
    alias = f"alias{rng.getrandbits(32)}"
    match rng.randrange(4):
        case 0:
            os.symlink(name, alias)
        case 1:
            os.link(name, alias)
        case 2:
            os.symlink(".", alias)
            return f"{alias}/{name}"
        case _:
            return os.path.abspath(name)
    return alias


def test_each_path_is_known_as_an_input_or_an_output() -> None:
    """So a new flag that writes must be among the OUTPUTS, and is then tested below."""
    paths = {
        flag.parameter
        for _, flag in FLAGS
        if re.search("FILE|FOLDER|DIR|PATH|TRACE|LOG|SPEC", flag.metavar)
        or flag.kind in (Path, list[Path])
    }
    assert paths <= OUTPUTS | INPUTS | OTHER_PATHS
    assert {name for name, _ in WRITING} == set(ARGUMENTS)


@pytest.mark.parametrize(("command", "flag"), [x for x in WRITING if x[0] != "fmt"])
def test_an_input_is_never_replaced(cli: Command, command: str, flag: str) -> None:
    words = ARGUMENTS[command].split()
    rng = Random(command + flag)
    inputs = [word for word in words if word in FILES]
    assert inputs
    for name in inputs:
        for output in (name, *(make_alias(name, rng) for _ in range(3))):
            outcome = cli(command, *words, flag, output)
            assert (outcome.code, outcome.out) == (1, ""), output
            assert "would replace the input" in outcome.err
    assert_unchanged()


@each_output
def test_a_source_is_never_replaced(cli: Command, command: str, flag: str) -> None:
    os.symlink("Data.tla", "link.out")
    for name in [*SOURCES, "link.out"][(command == "fmt") :]:
        outcome = cli(command, *ARGUMENTS[command].split(), flag, name)
        assert outcome.code == 1 and "would replace" in outcome.err, name
    assert_unchanged()


@pytest.mark.mostly_slow(every=8)
@each_output
def test_a_report_gets_a_folder_and_replaces_an_earlier_one(
    cli: Command, command: str, flag: str
) -> None:
    output = Path("new", "folder", "report.json")
    for _ in range(2):
        outcome = cli(command, *ARGUMENTS[command].split(), flag, str(output))
        assert outcome.code in (0, 20), outcome.err
        assert output.read_bytes() not in (b"", b"earlier")
        if flag != "--store":
            output.write_text("earlier")
    assert_unchanged()


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("check Data.tla --html data.json", "would replace the input data.json"),
        ("test lamp.spec --junit report --sarif ./report", "two outputs"),
        ("test lamp.spec --junit .", "cannot write ."),
        ("tlc -dumpTrace tla Data.tla Data", "would replace the input"),
        ("tlc -dumpTrace json data.json Data", "would replace the input"),
        ("tlc -userFile lamp.spec Data", "has not generated"),
        ("run lamp.spec --data d --record d/Lamp.db", "a file of the cluster"),
        ("run lamp.spec --data d --record d/cluster.json", "a file of the cluster"),
    ],
)
def test_other_outputs_that_are_refused(cli: Command, line: str, message: str) -> None:
    outcome = cli(*shlex.split(line))
    assert outcome.code and message in outcome.out + outcome.err
    assert_unchanged()


def test_a_dump_follows_no_link_to_an_input(cli: Command) -> None:
    os.symlink("Data.cfg", "states.dump")
    assert cli("tlc", "-dump", "states", "Data").code
    assert_unchanged()


@pytest.mark.parametrize("form", ["tla", "tlcplain", "tlcaction"])
def test_a_trace_of_tlc_replaces_an_earlier_one(cli: Command, form: str) -> None:
    for _ in range(2):
        assert "written: Found.tla" in cli("tlc", "-dumpTrace", form, "Found.tla", "Data").out


@pytest.mark.parametrize("name", ["lamp.tla", "lamp.cfg"])
def test_an_export_replaces_only_an_earlier_export(name: str) -> None:
    Path(name).write_text("\\* by hand\n")
    with pytest.raises(spectrace.UsageError, match="has not generated"):
        spectrace.export("lamp.spec", "tla", output=".")
    assert [file.name for file in Path().glob("lamp.[tc][lf]?")] == [name]
    Path(name).unlink()
    spectrace.export("lamp.spec", "tla", output=".")
    Path("lamp.spec").write_text(SPEC.replace("Any", "Each"))
    spectrace.export("lamp.spec", "tla", output=".")
    assert "Each" in Path("lamp.tla").read_text() and "Each" in Path("lamp.cfg").read_text()


def test_the_library_is_guarded_too() -> None:
    with pytest.raises(spectrace.UsageError, match="would replace the input"):
        spectrace.extract("extract.txt", ["node.log"], output=Path("node.log"))
    with pytest.raises(spectrace.UsageError, match="has not generated"):
        spectrace.simulate("lamp.txt", traces=1).save("lamp.spec")
    assert_unchanged()


def test_a_source_may_be_written_where_nothing_is_lost(cli: Command) -> None:
    Path("empty.spec").touch()
    Path("ugly.spec").write_text(SPEC.replace(" := ", ":="))
    for output in ("empty.spec", "empty.spec", "ugly.spec"):
        assert cli("fmt", "ugly.spec", "-o", output).code == 0
        assert " := " in Path(output).read_text()
    for _ in range(2):
        assert cli("new", *ARGUMENTS["new"].split(), "-o", "draft.toml").code == 0


@pytest.mark.slow
def test_an_input_on_standard_input_is_not_replaced() -> None:
    line = [sys.executable, "-m", "spectrace", "check", "-", "--html", "lamp.txt"]
    with open("lamp.txt") as file:
        assert subprocess.run(line, stdin=file, env=environment(), check=False).returncode == 1
    assert_unchanged()


@pytest.mark.parametrize(
    ("path", "flags", "is_written"),
    [
        ("out/new.json", [], True),
        ("../models/new.json", [], True),
        ("../notes.txt", [], False),
        ("up/notes.txt", [], False),
        ("../notes.txt", ["--allow-writes"], True),
        ("../lamp.spec", ["--allow-writes"], False),
        ("../models/Writer.cfg", [], False),
    ],
)
def test_where_a_spec_may_write_under_tlc(
    cli: Command, monkeypatch: pytest.MonkeyPatch, path: str, flags: list[str], is_written: bool
) -> None:
    for folder in ("models", "work"):
        os.mkdir(folder)
    os.symlink("..", "work/up")
    Path("notes.txt").write_text("mine")
    Path("models/Writer.cfg").write_text("INIT Init NEXT Next")
    Path("models/Writer.tla").write_text(
        "---- MODULE Writer ----\nEXTENDS Json\nVARIABLE x\nNext == x' = x\n"
        f'Init == x = JsonSerialize("{path}", <<42>>)\n===='
    )
    monkeypatch.chdir("work")
    outcome = cli("tlc", *flags, "../models/Writer.tla")
    assert (outcome.code == 0) == is_written == ("42" in Path(path).read_text()), outcome.out


def test_standard_output_may_take_several_reports_beside_a_file_of_its_name() -> None:
    Path("-").write_text("mine")
    with guard_outputs("check", {"spec": Path("-").resolve(), "junit": "-", "sarif": "-"}):
        pass
    with guard_outputs("check", {"spec": Path("-").resolve(), "html": "page.html"}):
        check_output(Path("-"))
        with pytest.raises(spectrace.UsageError, match="would replace the input"):
            check_output(Path("-").resolve())


def test_an_input_that_is_missing_or_empty_is_not_blamed_on_an_output() -> None:
    with guard_outputs("check", {"spec": "page.html", "html": "page.html", "junit": ""}):
        assert not Path("page.html").exists()


def test_a_file_that_was_looked_for_is_no_input() -> None:
    with guard_outputs("check", {"html": "page.html"}):
        guard_input(Path("page.html"))
        Path("page.html").write_text("a first version")
        check_output(Path("page.html"))
        with pytest.raises(spectrace.UsageError, match="would replace the input"):
            guard_input(Path("page.html"))


def test_a_source_is_known_by_either_name_of_a_link() -> None:
    os.symlink("lamp.txt", "link.spec")
    os.symlink("lamp.spec", "link.txt")
    names = ["link.spec", "link.txt", "lamp.txt", "missing.spec"]
    assert [is_source(Path(name)) for name in names] == [True, True, False, False]


def test_a_spec_is_a_source_beside_its_export() -> None:
    spectrace.export("lamp.spec", "tla", output=".")
    assert [is_source(Path(f"lamp.{x}")) for x in ("spec", "tla", "cfg")] == [True, False, False]


def test_standard_input_is_the_file_that_it_was_redirected_from(monkeypatch) -> None:
    monkeypatch.setattr(os, "fstat", lambda _: os.stat("lamp.txt"))
    assert is_same_file(Path("lamp.txt"), Path("-"))


@pytest.mark.parametrize(
    ("parameter", "name", "is_tried"),
    [
        ("html", "new.html", True),
        ("html", "node.log", True),
        ("html", ".", True),
        ("html", os.devnull, False),  # opening a pipe would end its reader's input
        ("store", "node.log", False),
    ],
)
def test_an_output_is_tried_before_the_work(parameter, name, is_tried, monkeypatch) -> None:
    monkeypatch.setattr(outputs, "open_replacement", Mock(side_effect=PermissionError(13, "no")))
    refusal = pytest.raises(spectrace.UsageError, match="cannot write")
    with refusal if is_tried else nullcontext(), guard_outputs("sweep", {parameter: name}):
        pass
    assert outputs.open_replacement.called == is_tried
