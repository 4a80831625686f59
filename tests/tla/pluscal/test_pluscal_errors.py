"""Mistakes in algorithms and options. `»` marks where each is reported."""

from __future__ import annotations

import random

import pytest

from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.source import Source
from spectrace.core.tla.pluscal.tokens import TOKEN
from spectrace.core.tla.pluscal.translate import translate

PROCEDURE = "procedure f(k) { p: return };"
# code, part of the message, what follows `variables x = 0;`
CASES = [
    ("E103", "expected `;`", "{ x := 1 »skip }"),
    ("E103", "expected `;`", "{ if (x = 0) { skip } »x := 1 }"),
    ("E103", "expected `:=`", "{ x »= 1 }"),
    ("E103", "an expression", "{ x := »; }"),
    ("E103", "a statement", "{ if (x = 0) { »} }"),
    ("E103", "expected `(`", "{ while »x < 1 { skip } }"),
    ("E103", "still open", "{ x := »(1 + 2; skip }"),
    ("E103", "still open", "y = 1 »{ x := 1 }"),
    ("E103", "of a quantifier", "{ await \\A k \\in {}»; }"),
    ("E103", "no `or`", "{ »either { skip } }"),
    ("E103", "not closed", '{ x := »"a }'),
    ("E103", "never closed", "{ skip »(* (* (* *) }"),
    ("E103", "not in a procedure", "{ »return }"),
    ("E103", "not in a procedure", PROCEDURE + "{ a: call f(1); »return }"),
    ("E103", "expected `=`", "procedure f() variable k »\\in {1}; { p: return }; { a: skip }"),
    ("E103", "expected `{`", PROCEDURE + "»macro m() { skip }; { a: skip }"),
    ("E103", "unknown PlusCal option", "{ skip } } \n »PlusCal options (-fast)"),
    ("E103", "only one of", "{ skip } } \n »PlusCal options (wf, sf)"),
    ("E201", "variable `x` is declared twice", "»x = 1; { skip }"),
    ("E201", "variable `x` is declared twice", "process (P = 1) variable »x; { a: skip }"),
    ("E201", "label `a` is declared twice", "{ a: skip; a: »skip }"),
    ("E201", "`P` is declared twice", "process (P = 1) { a: skip } »process (P = 2) { b: skip }"),
    ("E201", "`m` is declared twice", "macro m() { skip } macro »m() { skip } { skip }"),
    ("E201", "needs the name `pc`", "»pc = 1; { skip }"),
    ("E201", "needs the name `defaultInitValue`", "»defaultInitValue; { skip }"),
    ("E203", "unknown macro", PROCEDURE + "{ a: »f(1) }"),
    ("E203", "unknown macro", "macro m() { »m() } { m() }"),
    ("E203", "unknown procedure", "{ »call f() }"),
    ("E203", "no label `p`", PROCEDURE + "{ a: »goto p }"),
    ("E203", "no label `b`", PROCEDURE + "{ a: call f(1); »goto b }"),
    ("E209", "takes 1 argument, not 2", PROCEDURE + "{ a: »call f(1, 2) }"),
    ("E209", "takes 0 arguments, not 1", "macro m() { skip } { »m(1) }"),
    ("E406", "assigned twice", "{ »x[1] := 1 || x := 2 }"),
    ("E406", "a second time", "{ a: x := 1; with (k = 2) { »x := k } }"),
    ("E409", "`k` is not a variable", "{ with (k = 2) { »k := 1 } }"),
    ("E409", "must be a variable", "macro m(v) { v := 1 } { »m(x + 1) }"),
    ("E807", "first of its process", "process (P = 1) { »skip }"),
    ("E807", "it is a `while`", "{ a: skip; »while (x < 1) { skip } }"),
    ("E807", "assigns `x` a second time", "{ a: x := 1; if (x = 1) { »x := 2 } }"),
    ("E807", "assigns `x` a second time", "macro m() { x := 1 } { a: m(); »m() }"),
    ("E807", "assigns `k` a second time", "procedure f(k) { p: k := 1; »return }; { a: skip }"),
    ("E807", "follows `goto`", PROCEDURE + "{ a: call f(1); »skip }"),
    ("E807", "contains a label", "{ a: either { b: skip } or { skip }; »skip }"),
    ("E807", "contains a label", "{ a: with (k = 1) { goto a }; »skip }"),
    ("E807", "no label inside `with`", "{ with (k = 1) { »a: skip } }"),
    ("E807", "cannot be inside `with`", "{ with (k = 1) { x := 1; »x := 2 } }"),
    ("E807", "cannot be inside `with`", "{ with (k = 1) { »while (x < 1) { skip } } }"),
    ("E807", "a macro cannot have labels", "macro m() { »a: skip } { m() }"),
    ("E807", "cannot be a label", "{ »Done: skip }"),
    ("E807", "two labels", "{ a: { »b: skip } }"),
]
BRACES = """(* --fair algorithm A { variables x = 0, y \\in {1}; define { D == x }
macro m(v, e) { v := e || y := [f |-> e].f }
procedure f(k = 1) variable u; { p:+ either { call f(k); return } or { q: return } }
fair+ process (P \\in {1}) { a:- while (x < 1) { with (i \\in {1}, j = 2) m(x, i) };
  b: if (x = 1) { call f(1); goto a } else assert "a" = "b" } } *)"""
KEYWORDS = """(* --algorithm A variables x = 0; define D == x end define;
macro m(v) begin v[1] := 1 end macro;
procedure f() begin p: either return or print x end either end procedure
process P = 1 begin a: while x < 1 do with i \\in {1} do m(x) end with end while;
  b: if x = 1 then call f() elsif x = 2 then goto a else when x end if end process
end algorithm *)"""


def list_errors(text: str) -> list[tuple[str, int, int, str]]:
    with pytest.raises(SpecErrors) as raised:
        translate(Source("Test.tla", text))
    return [(d.code, d.span.line, d.span.column, d.message) for d in raised.value.diagnostics]


@pytest.mark.parametrize(("code", "message", "rest"), CASES)
def test_error(code: str, message: str, rest: str) -> None:
    text = f"(* --algorithm A {{ variables x = 0;\n\t{rest} }} *)"
    before = text.split("»")[0].split("\n")
    (error,) = list_errors(text.replace("»", ""))
    assert error[:3] == (code, len(before), len(before[-1]) + 1)
    assert message in error[3]


def test_all_missing_labels_are_reported() -> None:
    text = "(* --algorithm A { variable x; { a: x := 1;\nx := 2;\nx := 3 } } *)"
    assert [error[:2] for error in list_errors(text)] == [("E807", 2), ("E807", 3)]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("(* --algorithm A begin skip; *) end algorithm", "end of the algorithm's comment"),
        ("(* --algorithm A begin if TRUE then skip end while *)", "expected `end if`"),
        ("(* --algorithm A begin end algorithm *)", "has no statement"),
        ("(* --algorithm A { { while (TRUE) skip } } *)", "has no variables"),
        ("(* --algorithm A { { " + "if (TRUE) " * 50_000 + "skip } } *)", "nested too deeply"),
    ],
    ids=range(5),
)
def test_error_of_the_whole(text: str, message: str) -> None:
    assert message in list_errors(text)[0][3]


@pytest.mark.parametrize(
    "flags", ["-fast", "wf", "-wf -nof", "-lineWidth 59", "-labelRoot", "-labelRoot 1", "-spec S"]
)
def test_bad_flags(flags: str) -> None:
    with pytest.raises(UsageError):
        translate(Source("Test.tla", BRACES), flags.split())


@pytest.mark.parametrize("text", [BRACES, KEYWORDS], ids=["braces", "keywords"])
def test_a_damaged_algorithm_is_translated_or_gets_a_located_error(text: str) -> None:
    assert translate(Source("Test.tla", text))
    tokens = list(TOKEN.finditer(text))
    choose = random.Random(0).choice
    refused = 0
    for token in tokens:
        damaged = text[: token.start()] + choose(["", choose(tokens)[0]]) + text[token.end() :]
        try:
            translate(Source("Test.tla", damaged))
        except SpecErrors as error:
            refused += 1
            assert "Test.tla:" in error.render()
    assert len(tokens) / 2 < refused < len(tokens)
