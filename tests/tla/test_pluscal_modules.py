"""Modules with PlusCal: translation in memory, stale translations, reports, rewriting files."""

from __future__ import annotations

import codecs
import json
import subprocess
import sys
import zlib
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.tlc_cli.sany import run_parser
from spectrace.tlc_cli.translate import run_translator

COUNT = """---- MODULE Count ----
EXTENDS Naturals, Sequences, TLC
(* --algorithm Count {
  variables total = 0, spare;
  procedure Add(amount = 0) {
    add: total := total + amount;
         return;
  }
  fair process (Worker \\in 1..2) {
    start: await total < 9;
           call Add(1);
  }
} *)
Small == total <= 2
====
"""
CONFIG = "SPECIFICATION Spec\nINVARIANT Small\n"
STALE = "only for a stale translation, not for the PlusCal algorithm"


@pytest.fixture
def module(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    Path("Count.tla").write_text(COUNT)
    Path("Count.cfg").write_text(CONFIG)
    return Path("Count.tla")


@pytest.fixture
def stale(module: Path) -> Path:
    """The translation holds, and the algorithm does not."""
    assert run_translator([str(module)]) == 0
    edit(module, "call Add(1)", "call Add(2)")
    return module


def edit(path: Path, old: str, new: str) -> None:
    text = path.read_text()
    assert old in text
    path.write_text(text.replace(old, new, 1))


def find_line(path: Path, text: str) -> int:
    return path.read_text().partition(text)[0].count("\n") + 1


def states_of(result: spectrace.Result) -> list[tuple[str, str]]:
    return [(row["translation"], row["checked"]) for row in result.data()["pluscal"]]


# ── in memory ──


@pytest.mark.parametrize("markers", ["", "\\* BEGIN TRANSLATION\n\n\\* END TRANSLATION\n"])
def test_a_missing_translation_is_made_in_memory(module: Path, markers: str) -> None:
    edit(module, "Small ==", f"{markers}Small ==")
    before = module.read_text()
    result = spectrace.check(module)
    assert result.lines()[1] == "holds: all 9 reachable states, exhaustive"
    assert states_of(result) == [("missing", "algorithm")] and not result.warnings
    assert module.read_text() == before


@pytest.mark.parametrize("is_translated", [False, True])
def test_a_counterexample_names_process_label_and_line(module: Path, is_translated: bool) -> None:
    edit(module, "call Add(1)", "call Add(3)")
    if is_translated:
        assert run_translator([str(module)]) == 0
    result = spectrace.check(module)
    lines = [line.strip() for line in result.lines()]
    assert "process Worker = 1, label start, line 10" in lines
    assert "process self = 1, procedure Add, label add, line 6" in lines
    assert lines[-1] == f"Count.tla:{find_line(module, 'Small ==')}: violated: Small"
    step = result.data()["trace"][1]
    assert (step["process"], step["self"]) == ("Worker", 1)
    assert step["pluscal"] == {"label": "start", "procedure": None, "file": "Count.tla", "line": 10}


@pytest.mark.parametrize(
    "use",
    [
        "EXTENDS Count",
        "VARIABLES total, spare, pc, stack, amount\nINSTANCE Count WITH defaultInitValue <- 0",
    ],
)
def test_imported_algorithms_are_translated(module: Path, use: str) -> None:
    edit(module, "call Add(1)", "call Add(3)")
    Path("Top.tla").write_text(f"---- MODULE Top ----\n{use}\n====\n")
    assert "label start, line 10 of Count.tla" in str(
        spectrace.check("Top.tla", config="Count.cfg")
    )


@pytest.mark.parametrize(
    ("old", "new", "marked"),
    [
        ("await total", "await totl", "totl"),
        ("Small == total", "Small == totl", "totl"),
        ("total < 9", "total < < 9", "<"),
    ],
)
def test_errors_point_at_what_was_written(module: Path, old: str, new: str, marked: str) -> None:
    edit(module, old, new)
    with pytest.raises(SpecErrors) as error:
        spectrace.check(module)
    (diagnostic,) = error.value.diagnostics
    assert diagnostic.span.line == find_line(module, new)
    assert marked in diagnostic.source.snippet(diagnostic.span)


@pytest.mark.parametrize("statement", ["assert total = 0", "await 1 \\div (1 - total) = 1"])
def test_evaluation_errors_point_at_the_algorithm(module: Path, statement: str) -> None:
    edit(module, "await total < 9", f"skip;\n{statement}")
    result = spectrace.check(module)
    assert (result.verdict, result.place) == ("spec_fault", "Count.tla:11")
    assert f"11 | {statement};" in result.lines()


def test_a_deadlock_quotes_the_translation(module: Path) -> None:
    edit(module, "total < 9", "total < 1")
    report = str(spectrace.check(module))
    assert "`total < 1` is false, as total = 1" in report
    assert '`pc[self] = "add"` is false' in report


@pytest.mark.parametrize("config", [None, "", "INVARIANT Small", CONFIG])
def test_the_configuration_gets_what_the_translator_adds(module: Path, config: str | None) -> None:
    edit(module, "(* --", "\\* PlusCal options (termination)\n(* --")
    Path("Count.cfg").unlink() if config is None else Path("Count.cfg").write_text(config)
    result = spectrace.check(module, engine="python", audit=False)
    assert result.distinct_states == 9 and "Termination; no deadlock" in str(result)


def test_each_module_of_a_file_has_its_own_algorithm(module: Path) -> None:
    first = COUNT.replace("Small ==", "Other == INSTANCE Other\nSmall ==")
    second = COUNT.replace("MODULE Count", "MODULE Other").replace("Add(1)", "Add(3)")
    module.write_text(first + second)
    edit(module, "Small == total <= 2", "Small == total <= 2\nSame == Other!Spec")
    Path("Count.cfg").write_text("PROPERTY Same")
    result = spectrace.check(module)
    assert result.property == "Same" and result.data()["trace"][1]["pluscal"]["line"] == 10


def test_an_algorithm_may_be_a_comment_on_a_handwritten_spec(module: Path) -> None:
    edit(module, "Small ==", "VARIABLE total\nSpec == total = 0 /\\ [][total' = 1]_total\nSmall ==")
    result = spectrace.check(module)
    assert result.lines()[1].startswith("holds: only for the TLA+ in the file")
    assert result.distinct_states == 2


@pytest.mark.slow
def test_modules_without_an_algorithm_do_not_import_the_translator() -> None:
    lock = Path(__file__).parents[1] / "cli" / "tla" / "Lock.tla"
    program = (
        "import sys, spectrace; spectrace.check(sys.argv[1], engine='python');"
        "assert not [name for name in sys.modules if '.pluscal' in name]"
    )
    subprocess.run([sys.executable, "-c", program, lock], check=True)


# ── stale translations ──


@pytest.mark.verdict
def test_a_stale_translation_does_not_stand_in_for_its_algorithm(stale: Path) -> None:
    result = spectrace.check(stale)
    assert result.exit == 12 and states_of(result) == [("stale", "algorithm")]
    assert "Count.tla:3: the translation is stale" in result.warnings[0]
    assert "they differ in start" in result.warnings[0]
    assert spectrace.simulate(stale, traces=1, engine="python").exit == 20
    assert spectrace.tlc([stale]).exit == 0


def test_either_can_be_chosen(stale: Path) -> None:
    algorithm = spectrace.check(stale, pluscal="algorithm")
    assert algorithm.verdict == "violated" and states_of(algorithm) == [("stale", "algorithm")]
    assert algorithm.lines()[-1].startswith(f"Count.tla:{find_line(stale, 'Small ==')}:")
    translation = spectrace.check(stale, pluscal="translation")
    assert STALE in translation.lines()[1] and not translation.warnings


@pytest.mark.slow
def test_other_commands_do_not_hide_it(stale: Path) -> None:
    walks = spectrace.simulate(stale, traces=1, engine="python")
    tests = spectrace.test(stale, pluscal="translation")
    assert spectrace.test(stale).verdict == "unexpected"
    scenario = spectrace.scenario(stale, "start(1)")
    for result in (walks, scenario):
        assert "the translation is stale" in str(result) and result.exit == 20
    assert all(STALE in json.dumps(result.data()) for result in (walks, tests, scenario))
    assert "Warning: Count.tla:3: the translation is stale" in str(spectrace.tlc([stale]))
    assert spectrace.tlc(["--pluscal", "algorithm", stale]).exit == 12
    assert spectrace.test(stale, pluscal="algorithm").verdict == "unexpected"
    assert spectrace.simulate(stale, engine="python", pluscal="algorithm").verdict == "violated"


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    ("old", "new", "state"),
    [
        ("start: await", "\n\nstart: (* why *) await", "matches"),
        ("BEGIN TRANSLATION", "", "matches"),
        ("total < 9;", "(total < 9);", "matches"),
        ("total < 9;", "total < 8;", "stale"),
        ("total = 0,", "total = 1,", "stale"),
        ("total = 0,", "total = 0, more = 0,", "stale"),
        ("fair process", "fair+ process", "stale"),
        ("/\\ \\A self \\in 1..2 :", "\\*", "stale"),
        ("total' = total + amount[self]", "total' = total", "stale"),
        ("call Add(1);", "call Add(1) while", "stale"),
    ],
)
def test_what_makes_a_translation_stale(module: Path, old: str, new: str, state: str) -> None:
    assert run_translator([str(module)]) == 0
    edit(module, old, new)
    result = spectrace.check(module, pluscal="translation")
    assert result.verdict == "holds" and states_of(result)[0][0] == state


@pytest.mark.slow
def test_fairness_from_a_flag_is_named(module: Path) -> None:
    edit(module, "fair process", "process")
    assert run_translator(["-termination", str(module)]) == 0
    result = spectrace.check(module)
    assert states_of(result) == [("matches", "algorithm")] and not result.warnings
    assert result.lines()[1].startswith("holds: with the fairness that -wf has added")
    assert "fairness that the PlusCal algorithm lacks" in str(
        spectrace.tlc(["-nowarning", "Count"])
    )
    assert spectrace.check(module, pluscal="algorithm").property == "Termination"


def test_parsing_alone_shows_an_error_in_the_algorithm(stale: Path) -> None:
    edit(stale, "total := total", "total = total")
    lines: list[str] = []
    assert run_parser([str(stale)], lines.append) == (0, True)
    assert any("`:=`" in text and "at line 6," in text for text in lines)


def test_an_error_mentions_the_stale_translation(stale: Path) -> None:
    edit(stale, "total = 0,", "total = 0, more = 0,")
    edit(stale, "Small == total", "Small == more")
    with pytest.raises(SpecErrors, match="the translation is stale"):
        spectrace.check(stale)


@pytest.mark.slow
def test_a_saved_search_is_of_one_of_them(stale: Path) -> None:
    spectrace.check(stale, save="saved", max_depth=1)
    with pytest.raises(spectrace.Error, match=r"Count\.tla has changed"):
        spectrace.check(stale, resume="saved", pluscal="algorithm")
    assert spectrace.check(stale, resume="saved").distinct_states == 9


def test_the_choice_is_only_for_tla() -> None:
    with pytest.raises(UsageError, match="--pluscal is only for TLA"):
        spectrace.check("two_phase_commit", pluscal="algorithm")


# ── rewriting files ──


@pytest.mark.parametrize(
    ("mark", "encoding", "end"),
    [
        (b"", "utf-8", "\n"),
        (b"", "latin-1", "\r\n"),
        (codecs.BOM_UTF8, "utf-8", "\r\n"),
        (codecs.BOM_UTF16_BE, "utf-16-be", "\r"),
    ],
)
def test_a_file_keeps_its_form(module: Path, mark: bytes, encoding: str, end: str) -> None:
    text = COUNT.replace("Small ==", "\\* é\nSmall ==").replace("    add", "\tadd")
    original = mark + text.replace("\n", end).encode(encoding)
    module.write_bytes(original)
    assert run_translator(["Count"]) == 0
    written = module.read_bytes()
    head, _, rest = written.partition("\\* BEGIN TRANSLATION".encode(encoding))
    translation, _, tail = rest.partition(f"\\* END TRANSLATION{end}".encode(encoding))
    assert head + tail == original == Path("Count.old").read_bytes()
    assert not {"\r", "\n"} & set(translation.decode(encoding).replace(end, ""))
    assert states_of(spectrace.check(module)) == [("matches", "algorithm")]
    assert run_translator(["Count"]) == 0 and module.read_bytes() == written


def test_the_configuration_keeps_the_users_part(module: Path) -> None:
    Path("Count.cfg").write_text("INVARIANT Small\n")
    assert run_translator(["-termination", "Count.tla"]) == run_translator(["Count.tla"]) == 0
    assert Path("Count.cfg").read_text().splitlines() == [
        "SPECIFICATION Spec",
        "CONSTANT defaultInitValue = defaultInitValue",
        "\\* Add statements after this line.",
        "INVARIANT Small",
    ]


def test_old_checksums_are_replaced(module: Path) -> None:
    sums = '(chksum(pcal) = "1f" /\\ chksum(tla) = "2e")'
    edit(module, "Small ==", f"\\* BEGIN TRANSLATION {sums}\n\\* END TRANSLATION\nSmall ==")
    assert run_translator(["-nocfg", "-noold", "Count.tla"]) == 0
    marker, *lines = module.read_text().split("\\* BEGIN TRANSLATION ")[1].split("\n")
    crc = zlib.crc32("".join(lines[: lines.index("\\* END TRANSLATION")]).encode())
    assert marker == f'(chksum(pcal) \\in STRING /\\ chksum(tla) = "{crc:x}")'
    assert Path("Count.cfg").read_text() == CONFIG and not Path("Count.old").exists()


@pytest.mark.parametrize(
    ("flags", "old", "new", "message"),
    [
        ([], "start: ", "", "\n    at line 10, column 5.\n"),
        ([], "Small ==", "\\* BEGIN TRANSLATION\nSmall ==", "has no end"),
        ([], "} *)", "} *) One == 1", "text follows"),
        ([], "--algorithm", "", " -- Beginning of algorithm string --algorithm not found."),
        (["-fast"], "", "", "-fast"),
    ],
)
def test_a_failure_changes_no_file(
    module: Path,
    capsys: pytest.CaptureFixture[str],
    flags: list[str],
    old: str,
    new: str,
    message: str,
) -> None:
    edit(module, old, new)
    before = {path: path.read_bytes() for path in Path().iterdir()}
    assert run_translator([*flags, "Count.tla"]) == 255
    assert message in capsys.readouterr().out.partition("\nUnrecoverable error:\n")[2]
    assert {path: path.read_bytes() for path in Path().iterdir()} == before


def test_added_labels_are_reported(module: Path) -> None:
    edit(module, "start: ", "")
    run = spectrace.tlc(["-reportLabels", "Count.tla"], translate=True)
    assert "The following label was added:\n  Lbl_1 at line 10, column 5\n" in str(run)
    assert states_of(spectrace.check(module)) == [("matches", "algorithm")]
