"""TLA+ and PlusCal in the language server."""

import pytest
from editing import File

from spectrace.core.base.source import Source
from spectrace.core.tla.pluscal.translate import translate

BASE = "---- MODULE Base ----\nCONSTANT N\nDouble(x) == <<x, x>>\n====\n"
MODULE = """---- MODULE Clock ----
EXTENDS Naturals
VARIABLE hour
B == INSTANCE Base WITH N <- 1
Init ==\t(* 🦀 *) hour \\in {x \\in 1..12 : x > 0}
Next == \\E x \\in 1..2 : hour' = B!Double(x)[1]
Spec == Init /\\ [][Next]_hour
====
"""
ALGORITHM = """---- MODULE Count ----
EXTENDS Naturals
(* --algorithm Count
variables total = 0;
macro add(n) begin total := total + n; end macro;
begin
  first: add(1);
  second: total := total * 2;
end algorithm; *)
\\* BEGIN TRANSLATION
\\* END TRANSLATION
====
"""


@pytest.fixture
def open_module(editor, tmp_path):
    files = []

    def open_file(name, text):
        files.append(File(editor, tmp_path / name, text))
        return files[-1]

    (tmp_path / "Base.tla").write_text(BASE)
    yield open_file
    for file in files:
        editor.tell("textDocument/didClose", textDocument={"uri": file.uri})


def list_problems(file):
    return [(problem.get("code"), file.text_at(problem["range"])) for problem in file.problems()]


@pytest.mark.parametrize("ending", ["\n", "\r\n"])
def test_errors_while_typing(open_module, ending):
    text = MODULE.replace("\n", ending)
    clock = open_module("Clock.tla", text)
    assert clock.problems() == []
    clock.change(text.replace("*) hour", "*) huor").replace("[Next]", "[Nxt]"))
    assert list_problems(clock) == [("E203", "huor"), ("E203", "Nxt")]
    clock.change(text.replace("x > 0}", "x > }"))
    assert [code for code, _ in list_problems(clock)] == ["E103"]
    assert [x["name"] for x in clock.ask("documentSymbol")] == ["hour", "B", "Init", "Next", "Spec"]
    assert clock.ask("hover", "ho|ur") is None


def test_names_keep_their_places_during_a_syntax_error(open_module):
    clock = open_module("Clock.tla", MODULE)
    clock.change(MODULE.replace("VARIABLE", "Begun == (\n\nVARIABLE"))
    names = [clock.text_at(x["selectionRange"]) for x in clock.ask("documentSymbol")]
    assert (names[0], names[2:]) == ("hour", ["Init", "Next", "Spec"])
    assert clock.ask("definition", "== In|it")["range"]["start"] == clock.at("|Init ==")


def test_neither_proofs_nor_constants_hide_errors(open_module):
    proved = MODULE.replace("Naturals", "Naturals, TLAPS").replace("[Next]", "[Nxt]")
    assert list_problems(open_module("Clock.tla", proved)) == [("E203", "Nxt")]
    sized = ALGORITHM.replace("Naturals", "Naturals CONSTANT N").replace("total * 2", "totl")
    assert list_problems(open_module("Count.tla", sized)) == [("E203", "totl")]


def test_an_open_module_counts_instead_of_its_file(open_module):
    clock = open_module("Clock.tla", MODULE)
    assert clock.problems() == []
    open_module("Base.tla", BASE.replace("<<x, x>>", "<<x, y>>"))
    (problem,) = clock.problems()
    assert "Base.tla:3: unknown name `y`" in problem["message"]
    assert "INSTANCE Base" in clock.text_at(problem["range"])


def test_the_outline_and_definitions(open_module):
    clock = open_module("Clock.tla", MODULE)
    kinds = {symbol["name"]: symbol["detail"] for symbol in clock.ask("documentSymbol")}
    assert (kinds["hour"], kinds["Next"], kinds["Spec"]) == (
        "variable",
        "action",
        "temporal formula",
    )

    def find(at):
        found = clock.ask("definition", at)
        return found and (found["uri"].rpartition("/")[2], found["range"]["start"])

    assert find(": |x > 0") == ("Clock.tla", clock.at("{|x \\in 1..12"))
    assert find("Double(x|)") == ("Clock.tla", clock.at("E |x"))
    assert find("hour|' =") == ("Clock.tla", clock.at("VARIABLE |hour"))
    assert find("B!Dou|ble") == ("Base.tla", {"line": 2, "character": 0})
    assert find("INSTANCE B|ase")[0] == "Base.tla"
    assert find("Natu|rals") is None


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("is_translated", [False, True])
def test_pluscal(open_module, is_translated):
    text = ALGORITHM
    if is_translated:
        text = text.replace("\\* END", translate(Source("Count.tla", text)).text + "\\* END")
    count = open_module("Count.tla", text)
    assert count.problems() == []
    lines = {x["name"]: x["selectionRange"]["start"]["line"] for x in count.ask("documentSymbol")}
    assert (lines["total"], lines["first"], lines["second"]) == (3, 6, 7)
    assert not is_translated or text.splitlines()[lines["Next"]].startswith("Next ==")
    assert count.ask("definition", ":= to|tal * 2")["range"]["start"]["line"] == 3
    assert count.ask("definition", "first: a|dd")["range"]["start"]["line"] == 4
    count.change(text.replace(":= total * 2", ":= totl * 2"))
    assert list_problems(count) == [("E203", "totl")]
    count.change(text.replace("add(1);", "add(1)"))
    assert [x["range"]["start"]["line"] for x in count.problems()] in ([6], [7])
    count.change(text.replace(":= total * 2", ":= total * 3"))
    assert ["stale" in x["message"] for x in count.problems()] == [True] * is_translated


def test_an_error_goes_with_the_unsaved_text_that_caused_it(open_module, editor):
    base = open_module("Base.tla", BASE.replace("Double", "Twice"))
    clock = open_module("Clock.tla", MODULE)
    assert clock.problems()
    editor.tell("textDocument/didClose", textDocument={"uri": base.uri})
    assert clock.problems() == []


def test_a_save_finds_a_module_that_has_been_created(open_module, editor, tmp_path):
    clock = open_module("Clock.tla", MODULE.replace("Base", "Late"))
    assert clock.problems()
    (tmp_path / "Late.tla").write_text(BASE.replace("Base", "Late"))
    editor.tell("textDocument/didSave", textDocument={"uri": clock.uri})
    assert clock.problems() == []
