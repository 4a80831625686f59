"""An output replaces only an earlier one of its kind. The flags come from the commands."""

from __future__ import annotations

import gzip
import os
import re
import shlex
import shutil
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
from spectrace.core.authoring.export import FORMATS
from spectrace.core.base import outputs
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.outputs import (
    INPUTS,
    OUTPUTS,
    check_output,
    check_target,
    guard_input,
    guard_outputs,
    is_same_file,
)
from spectrace.experiments.sweeps import plots
from spectrace.tlc_cli import trace_files
from spectrace_impl.runtime.membership import renew_secret, write_secret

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
SERIALIZE = (
    'Serialize("42", "@", [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<"CREATE">>])'
)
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
    "Printer.tla": "---- MODULE Printer ----\nEXTENDS TLC, Naturals\nCONSTANT c\nVARIABLE x\n"
    'ASSUME Print("a", c) = c /\\ PrintT(c) /\\ PrintT({1}) /\\ PrintT([a |-> 1]) /\\ PrintT(c :> 1)\n'
    "Init == x = 0\nNext == x' = 1 - x\n====",
    "Printer.cfg": "INIT Init NEXT Next CONSTANT c = c1\n",
    "plot.txt": '[[run]]\nspec = "lamp.spec"\nengine = "python"\n'
    '[[plot]]\nx = "engine"\ny = "states"\n',
    "data.json": '{"n": 0}',
    "lamp.lemmas": "lemma Same: lit == lit\n",
    "binding.toml": 'event = [{ do = "Flip" }]\n',
}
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


def list_outputs() -> list[str]:
    """A command line for each output and each of its formats. `@` stands for a folder."""
    endings = {"sweep": "csv json parquet html", "compare": "csv", "run": "ndjson itf.json"}
    endings |= {"extract": "ndjson gz", "--summary": "csv json parquet", "--store": "db"}
    lines = [
        f"{command} {ARGUMENTS[command]} {flag} @/out.{ending}"
        for command, flag in WRITING
        for ending in (endings.get(flag) or endings.get(command, "txt")).split()
    ]
    lines += [f"export lamp.txt --to {x} -o @/out" for x in FORMATS if x != "dot"]
    lines += [f"show trace.json --as {x} -o @/out" for x in ("html", "mermaid", "plantuml")]
    lines += [f"sweep plot.txt --jobs 1 -o @/out.{x}" for x in ("svg", "png", "pdf")]
    lines += [f"tlc -dumpTrace {x} @/out Data" for x in trace_files.FORMATS]
    return [
        *lines,
        "simulate lamp.txt --traces 2 -o @/out.json",
        "simulate Data.tla -o @/out.json",
        "drive lamp.txt --write-tour @",
        "new --driver lamp.spec -o @/out.py",
        "new Data.tla -o @/out.cfg",
        "tlc -dump @/out Data",
        "tlc -dump dot,snapshot @/out Data",
        "tlc -simulate num=1,file=@/out -depth 2 Printer",
        "tlc -userFile @/out Printer",
    ]


# What users and their other tools write, as near to our own files as it comes
FOREIGN = [
    b"precious\n",
    b"# Notes\n\nDo not lose these.\n",
    b'{"ev":"Flip"}\n{"ev":"Flip"}\n',
    b'{"i":1,"ev":"meta","nodes":["a"]}\n{"i":2,"ev":"Flip","node":"a"}\n',
    gzip.compress(b'{"ev":"Flip"}\n'),
    b'{\n  "name": "app",\n  "version": "1.0.0"\n}\n',
    b'{"#meta":{"format":"ITF","format-description":"https://apalache-mc.org","source":"a.qnt",'
    b'"status":"ok","description":"Created by Quint"},"vars":["x"],"states":[{"x":1}]}',
    b'<?xml version="1.0" encoding="utf-8"?><testsuites name="pytest tests"><testsuite '
    b'name="spectrace"/></testsuites>',
    b'{\n "$schema": "sarif-2.1.0.json",\n "runs": [{"tool": {"driver": {"name": "ruff"}}}]}',
    b"spec,verdict,seconds\nlamp,holds,1\n",
    b"\x89PNG\r\n\x1a\n\0\0\0\x39tEXtSoftware\0Matplotlib version3.10.0",
    b'<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>spectrace</title>',
    b'<svg xmlns="http://www.w3.org/2000/svg"><text>spectrace</text></svg>',
    b"sequenceDiagram\n    Alice->>Bob: hello\n",
    b"digraph G { a -> b }\n",
    b"SPECIFICATION Spec\nCONSTANTS\n    N = 3\n",
    MODULE.encode(),
    SPEC.encode("utf-16"),
]


def is_refused(outcome) -> bool:
    texts = ("would replace", "cannot write", "cannot use")
    return outcome.code != 0 and any(text in outcome.out + outcome.err for text in texts)


QUICK = (
    r"(fmt|new|extract|validate|linearizable|drive lamp|simulate lamp|tlc -dump @|export .*smt2)"
)


@pytest.mark.parametrize(
    "line",
    [x if re.match(QUICK, x) else pytest.param(x, marks=pytest.mark.slow) for x in list_outputs()],
)
def test_an_output_replaces_only_its_own_kind(cli: Command, line: str) -> None:
    def run(folder: str):
        return cli(*line.replace("@", folder).split())

    if "plot.txt" in line or "parquet" in line:
        pytest.importorskip("matplotlib" if "plot.txt" in line else "pyarrow.parquet")
    first = run("new/folder")
    assert first.code in (0, 12, 20), first.err
    written = sorted(x for x in Path("new/folder").rglob("*") if x.is_file())
    assert written and all(file.stat().st_size for file in written)
    shutil.copytree("new/folder", "copy")  # as on another machine
    for name in () if line.startswith("fmt") else ("lamp.txt", "lamp.spec"):
        Path(name).write_text(SPEC.replace("false", "true"))
    Path("log.ndjson").write_text(FILES["log.ndjson"] * 2)
    assert run("copy").code == first.code
    for file in Random(line).sample(written, min(2, len(written))):
        ours = file.read_bytes()
        # These have the signature of a sealed kind, so only the work can tell.
        is_sealed = b"until you edit it" in ours
        for foreign in Random(line).sample(FOREIGN, 4) if is_sealed else FOREIGN:
            file.write_bytes(foreign)
            assert is_refused(run("new/folder")) and file.read_bytes() == foreign, foreign
        for edited in (b" 1" + ours, ours + b"more\n") if is_sealed else ():
            file.write_bytes(edited)
            assert is_refused(run("new/folder")) and file.read_bytes() == edited
        file.write_bytes(ours)
        if "--store" not in line:  # which a finished sweep only reads
            file.chmod(0o444)
            assert is_refused(run("new/folder"))
            file.chmod(0o644)


@pytest.mark.parametrize("kind", OutputKind)
def test_no_kind_replaces_a_foreign_file(kind: OutputKind) -> None:
    for foreign in FOREIGN:
        Path("out").write_bytes(foreign)
        with pytest.raises(spectrace.UsageError, match="would replace out, which is no"):
            check_output(Path("out"), kind, b"new")
    Path("out").write_text("\n")
    check_output(Path("out"), kind)


@pytest.mark.verdict
@pytest.mark.parametrize(
    "suffix", [".spec", ".spectrace", ".lemmas", ".tla", ".cfg", ".toml", ".py"]
)
def test_a_report_without_a_name_does_not_take_a_source(cli: Command, suffix: str) -> None:
    """In `test --junit *.spec`, the report would replace the first spec, and the rest would pass."""
    failing = SPEC.replace("lit or not lit", "not lit")
    Path(f"first{suffix}").write_text(failing)
    outcome = cli("test", "--junit", f"first{suffix}", "lamp.spec")
    assert outcome.code == 1 and f"would replace first{suffix}" in outcome.err
    assert Path(f"first{suffix}").read_text() == failing


def test_a_report_does_not_replace_one_of_another_kind(cli: Command) -> None:
    assert cli("extract", "extract.txt", "node.log", "-o", "out").code == 0
    assert is_refused(cli("validate", *ARGUMENTS["validate"].split(), "-o", "out"))
    assert cli("export", "lamp.txt", "--to", "dot", "-o", "graph").code == 0
    assert is_refused(cli("show", "trace.json", "--as", "mermaid", "-o", "graph"))


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("check missing.spec --html notes", "notes"),
        ("export missing.spec --to smt2 -o .", "001_deadlock.smt2"),
        ("export missing.spec --to svg -o notes", "notes"),
        ("simulate missing.spec --traces 3 -o walk.json", "walk-3.json"),
        ("new --driver missing.spec -o notes", "notes"),
        ("tlc -simulate num=1,file=walk Missing", "walk_0_7"),
        ("tlc -dump dot,snapshot graph Data", "graph_snapshot.dot"),
    ],
)
def test_the_refusal_comes_before_the_work(cli: Command, line: str, name: str) -> None:
    for other in (name, "walk-0.json", "walk-2.txt"):
        Path(other).write_text("my own notes\n")
    outcome = cli(*line.split())
    assert f"would replace {name}," in outcome.out + outcome.err


def test_a_cluster_renews_only_a_secret_of_its_own() -> None:
    write_secret(Path())
    first = Path("secret").read_text()
    renew_secret(Path())
    assert Path("secret").read_text() != first
    Path("secret").write_text("my password\n")
    renew_secret(Path())
    assert Path("secret").read_text() == "my password\n"


def test_an_export_needs_a_folder() -> None:
    Path("empty").touch()
    with pytest.raises(spectrace.UsageError, match="cannot write into"):
        spectrace.export("lamp.spec", "tla", output="empty")


def test_the_files_of_a_sweep_replace_only_their_own_kind(monkeypatch) -> None:
    monkeypatch.setattr(plots, "check_installed", lambda: None)
    monkeypatch.setattr(plots, "is_installed", lambda: False)
    monkeypatch.setattr(plots, "draw", lambda *_: b"%PDF /Creator (" + plots.CREATOR.encode())
    sweep = spectrace.sweep("plot.txt", jobs=1)
    for name in ("out.pdf", "out.html", "out.json"):
        assert sweep.save(name) == sweep.save(name) == [name]
        with pytest.raises(spectrace.UsageError, match=r"would replace|known format"):
            sweep.save_summary(name)


def test_an_unreadable_file_is_not_replaced(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(outputs, "read_sample", Mock(side_effect=PermissionError(13, "no")))
    with pytest.raises(spectrace.UsageError, match="cannot write node"):
        check_output(Path("node.log"), OutputKind.PAGE)


def test_a_read_only_report_stays() -> None:
    Path("page.html").touch(0o444)
    with pytest.raises(spectrace.UsageError, match="permission denied"):
        check_output(Path("page.html"), OutputKind.PAGE)


def test_a_seal_outlasts_other_line_ends_and_an_unsealed_text_replaces_itself() -> None:
    module = Path("lamp.tla")
    module.write_text(spectrace.export("lamp.spec", "tla").files["lamp.tla"])
    spectrace.export("lamp.spec", "tla", output=".")
    module.write_bytes(module.read_bytes().replace(b"\n", b"\r\n"))
    spectrace.export("lamp.spec", "tla", output=".")
    module.write_text(module.read_text().replace("Init ==", "Start =="))
    with pytest.raises(spectrace.UsageError, match="no unedited TLA"):
        spectrace.export("lamp.spec", "tla", output=".")


@pytest.mark.parametrize(
    "line",
    [
        "extract extract.txt node.log -o",
        "export lamp.txt --to tla -o",
        "simulate lamp.txt --traces 2 -o",
        "tlc Printer -userFile",
    ],
)
def test_a_descriptor_keeps_what_its_file_has(cli: Command, line: str) -> None:
    with open("redirected", "a") as file:
        print("earlier", file=file, flush=True)
        assert cli(*line.split(), f"/dev/fd/{file.fileno()}").code == 0
        assert cli(*line.split(), os.devnull).code == 0
        print("later", file=file)
    first, *written, last = Path("redirected").read_text().splitlines()
    assert (first, last) == ("earlier", "later") and written


def test_a_printed_module_has_no_command_of_the_solver() -> None:
    exported = spectrace.export(SPEC, to="tla")
    module, config = exported.files.values()
    assert module in str(exported) and config.strip() in str(exported)
    assert "(reset)" not in str(exported)


def test_printed_values_replace_only_printed_values(cli: Command) -> None:
    for _ in range(2):
        assert cli("tlc", "-userFile", "printed", "Printer").code == 0
    for foreign in ("precious\n", '{"a":1}\n', "1,2\n"):
        Path("printed").write_text(foreign)
        assert is_refused(cli("tlc", "-userFile", "printed", "Printer"))


@pytest.mark.parametrize(
    ("call", "name", "old", "is_written"),
    [
        ('JsonSerialize("@", <<42>>)', "out.json", '{"a":[1,true]}', True),
        ('JsonSerialize("@", <<42>>)', "package.json", '{\n  "name": "app"\n}', False),
        ('CSVWrite("%1$s", <<42>>, "@")', "out.csv", "header\n", True),
        ('CSVWrite("%1$s", <<42>>, "@")', "out.rows", "42\n43\n", True),
        ('CSVWrite("%1$s", <<42>>, "@")', "conftest.py", "import os\n", False),
        (SERIALIZE, "out.txt", "41", True),
        (SERIALIZE, "out.log", "41", False),
        (SERIALIZE, "Gen.tla", "42\nedited", False),
        (SERIALIZE, "Gen.tla", "", True),
        ('JsonSerialize("@", <<JsonDeserialize("@")>>)', "in.json", "[1]", False),
    ],
)
def test_what_a_spec_may_change(cli: Command, call, name, old, is_written) -> None:
    Path(name).write_text(old)
    Path("Writer.cfg").write_text("INIT Init NEXT Next")
    Path("Writer.tla").write_text(
        "---- MODULE Writer ----\nEXTENDS Json, CSV, IOUtils\nVARIABLE x\nNext == x' = x\n"
        f"Init == x = {call.replace('@', name)}\n===="
    )
    assert (cli("tlc", "Writer").code == 0) == is_written == (Path(name).read_text() != old)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("check Data.tla --html data.json", "would replace data.json"),
        ("test lamp.spec --junit report --sarif ./report", "two outputs"),
        ("test lamp.spec --junit .", "cannot write ."),
        ("tlc -dumpTrace tla Data.tla Data", "would replace the input"),
        ("tlc -dumpTrace json data.json Data", "would replace data.json"),
        ("tlc -userFile lamp.spec Data", "would replace lamp.spec"),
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
    with pytest.raises(spectrace.UsageError, match="would replace"):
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
    with pytest.raises(spectrace.UsageError, match="would replace"):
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
    Path("notes.txt").write_text("[1]")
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
        check_output(Path("-"), None)
        with pytest.raises(spectrace.UsageError, match="would replace the input"):
            check_output(Path("-").resolve(), None)


def test_an_input_that_is_missing_or_empty_is_not_blamed_on_an_output() -> None:
    with guard_outputs("check", {"spec": "page.html", "html": "page.html", "junit": ""}):
        assert not Path("page.html").exists()


def test_a_file_that_was_looked_for_is_no_input() -> None:
    with guard_outputs("check", {"html": "page.html"}):
        guard_input(Path("page.html"))
        Path("page.html").write_text("a first version")
        check_target(Path("page.html"))
        with pytest.raises(spectrace.UsageError, match="would replace the input"):
            guard_input(Path("page.html"))


def test_standard_input_is_the_file_that_it_was_redirected_from(monkeypatch) -> None:
    monkeypatch.setattr(os, "fstat", lambda _: os.stat("lamp.txt"))
    assert is_same_file(Path("lamp.txt"), Path("-"))


@pytest.mark.parametrize(
    ("parameter", "name", "is_tried"),
    [
        ("html", "new.html", True),
        ("output", "node.log", True),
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
