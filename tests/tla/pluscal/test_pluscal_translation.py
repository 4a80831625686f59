"""What translations do when they run, and the names in them."""

from __future__ import annotations

import random
import re

import pytest
from tla_text import evaluator_for, module_text, value_of

from spectrace.core.base.source import Source
from spectrace.core.tla.pluscal.layout import Text, bullets, join, stack, substitute
from spectrace.core.tla.pluscal.translate import ActionLabel, Translation, translate
from spectrace.core.tla.semantics.printing import show


def translate_text(algorithm: str, flags: str = "") -> Translation:
    translation = translate(Source("Test.tla", f"(* --{algorithm} *)"), flags.split())
    assert translation
    return translation


def list_results(algorithm: str) -> set[str]:
    """The values of `out` in the states in which the algorithm has ended."""
    text = translate_text(algorithm, "-label").text
    constants = "CONSTANT defaultInitValue = none" if "defaultInitValue" in text else ""
    evaluator = evaluator_for(module_text(text), f"INIT Init NEXT Next {constants}")
    pending = list(evaluator.initial_states())
    seen, results = set(pending), set()
    for state in pending:
        successors = {step.state for step in evaluator.successors(state)}
        if successors == {state}:
            results.add(show(state[1]))
        pending += successors - seen
        seen |= successors
    return results


def find_definition(translation: Translation, name: str) -> str:
    return " ".join(
        re.search(rf"(?ms)^{re.escape(name)} == (.*?)\n\n", translation.text)[1].split()
    )


RUNS = {
    "later statements read new values": ("y = 1; { y := y + 1; out := y * 10 }", "20"),
    "parallel assignments read old values": ("y = 1; { y := 5 || out := y }", "1"),
    "parts": ("{ out := <<1, 2>>; out[1] := out[2] || out[2] := out[1] }", "<<2, 1>>"),
    "fields are not variables": ("y = 1; { y := 2; out := [y |-> y, end |-> 3].y }", "2"),
    "strings and comments": ('y = 1; { y := 2; out := (* y; *) "y; (*" \\* }\n }', '"y; (*"'),
    "loose operators": ("{ out := TRUE\n  /\\ FALSE }", "FALSE"),
    "Unicode": ("y ∈ {1}; { out ≔ y = 2 ∨ ∃ a, b ∈ {1} : ⟨a⟩ = ⟨b⟩ ‖ y ≔ 3 }", "TRUE"),
    "choices": (
        "{ either with (a \\in 1..3, b = a * 2) { await a # 2; out := b } or out := 9 }",
        "2 6 9",
    ),
    "loops": ("y = 0; { while (y < 3) { y := y + 1; if (y # 2) out := out + y }; y := 0 }", "4"),
    "goto": ("{ a: out := out + 1; if (out < 3) goto a else goto Done; b: out := 9 }", "3"),
    "macros": (
        """t = <<[f |-> 0]>>; macro set(v, e) { v.f := e * 2 } macro twice(e) { set(t[1], e + 1) }
        { twice(1 + 1); out := t[1].f }""",
        "6",
    ),
    "define sees the state before the step": (
        "y = 1; define { D == y } { y := 2; out := D }",
        "1",
    ),
    "recursion restores variables": (
        """procedure f(n = 0) variable double = 2 * n;
        { if (n > 0) { call f(n - 1); out := out * 10 + double }; return } { call f(3) }""",
        "246",
    ),
    "tail calls": (
        """procedure f(n) { if (n = 0) { call g(); return } else { call f(n - 1); return } }
        procedure g() { out := Len(stack); return } { call f(3) }""",
        "1",
    ),
    "tail call without parameters": (
        "procedure f() { out := out + 1; if (out < 3) { call f(); return } else return } { call f() }",
        "3",
    ),
    "lost update": (
        "process (P \\in 1..2) variable v; { a: v := out; b: out := v + self }",
        "1 2 3",
    ),
    "each process has its own variables": (
        """process (P \\in 1..2) variables v \\in {1, 10}, w = v; { a: out := out + w }
        process (Q = 3) variable v = 100; { a: out := out + v }""",
        "102 111 120",
    ),
    "a call goes on at a renamed label": (
        """procedure f(k) { p: out := out + k; return }
        process (P = 1) { a: call f(1); goto b; c: out := 9; b: out := out + 10 }
        process (Q = 2) { b: skip }""",
        "11",
    ),
}


@pytest.mark.parametrize("name", RUNS)
def test_results(name: str) -> None:
    text, expected = RUNS[name]
    results = list_results(f"algorithm A {{ variables out = 0; {text} }}")
    assert " ".join(sorted(results)) == expected


def test_both_syntaxes_give_the_same_text() -> None:
    braces = """algorithm A { variable x = 0; define { D == 1 } macro m() { print x }
    procedure f(k) { p: return } process (P = 1) { a: while (x < 2) { either m() or with (i = 1) skip };
    b: if (x = 0) { call f(1) } else if (x = 1) { await D = 1 } } }"""
    keywords = """algorithm A variable x = 0; define D == 1 end define macro m() begin print x end macro
    procedure f(k) begin p: return end procedure process P = 1 begin a: while x < 2 do
    either m() or with i = 1 do skip end with end either end while;
    b: if x = 0 then call f(1) elsif x = 1 then when D = 1 end if end process end algorithm"""
    assert translate_text(braces).text == translate_text(keywords).text


def test_tabs_and_line_ends_keep_lists_aligned() -> None:
    text = "algorithm A { variables out = 0, y = 0; { y := 1; out :=\n"
    text += "\t/\\ y = 1 => \\/ y = 2\n\t\t    \\/ y = 1\n        /\\ y = 0 } }"
    assert list_results(text.replace("\n", "\r\n")) == {"FALSE"}


def test_names_labels_and_origins() -> None:
    translation = translate_text(
        """algorithm A { variable x = 0;
        procedure f(v) { return }
        process (Pa \\in {1}) variable v = 0; { x:
          v := 1;
          v := 2 }
        process (Q = 2) variable v = 0; { x: skip; Lbl_1: skip } }""",
        "-label",
    )
    assert find_definition(translation, "vars") == "<< pc, x, stack, v, v_, v_Q >>"
    assert find_definition(translation, "ProcSet") == "({1}) \\cup {2}"
    assert translation.labels == {
        "Lbl_3": ActionLabel("Lbl_3", None, "f", 2, 26, True),
        "x_": ActionLabel("x", "Pa", None, 3, 48, False),
        "Lbl_2": ActionLabel("Lbl_2", "Pa", None, 5, 11, True),
        "x_Q": ActionLabel("x", "Q", None, 6, 43, False),
        "Lbl_1": ActionLabel("Lbl_1", "Q", None, 6, 52, False),
    }
    lines = zip(translation.text.splitlines(), translation.origins, strict=True)
    assert [origin for line, origin in lines if "v_' =" in line] == [4, 5]


@pytest.mark.parametrize(
    ("body", "flags", "present"),
    [
        ("a: while (TRUE) x := 1", "", ""),
        ("a: while (TRUE) x := 1", "-version 1.4", "pc Terminating Termination"),
        ("a: while (TRUE) { b: x := 1 }", "", "pc"),
        ("a:+ while (TRUE) x := 1", "", "pc"),
        ("a: while (TRUE) goto Done", "", "pc Terminating Termination"),
        ("a: x := 1", "-noDoneDisjunct", "pc Termination"),
    ],
)
def test_what_is_left_out(body: str, flags: str, present: str) -> None:
    words = translate_text(f"algorithm A {{ variable x = 0; {{ {body} }} }}", flags).text.split()
    assert [
        name for name in ("pc", "Terminating", "Termination") if name in words
    ] == present.split()


@pytest.mark.parametrize(
    ("start", "process", "flags", "conditions"),
    [
        ("", "", "", ""),
        ("fair", "", "", "WF_vars(Next)"),
        ("", "", "-wfNext", "WF_vars(Next)"),
        ("", "", "-termination", "WF_vars(P)"),
        ("", "", "-sf", "SF_vars(P)"),
        ("", "fair", "-sf", "WF_vars(P)"),
        ("", "fair+", "", "SF_vars(P)"),
        ("fair", "fair", "-nof", ""),
        ("fair (* PlusCal options (sf) *)", "", "-wf", "WF_vars(Next) /\\ SF_vars(P)"),
    ],
)
def test_fairness_options(start: str, process: str, flags: str, conditions: str) -> None:
    fair, _, options = start.partition(" ")
    text = f"{fair} algorithm A {options} {{ {process} process (P = 1) {{ a: skip }} }}".strip()
    spec = find_definition(translate_text(text, flags), "Spec")
    assert spec.partition("_vars")[2].removeprefix(" /\\ ") == conditions


def test_fairness_of_labels_and_procedures() -> None:
    text = """algorithm A { procedure unused() { u: return } procedure g() { q:+ return }
    procedure f() { p:- call g(); r:- return }
    fair process (P \\in {1}) { a:- skip; b:+ call f() } }"""
    assert find_definition(translate_text(text), "Spec").split(" /\\ ")[2:] == [
        "\\A self \\in {1} :",
        'WF_vars((pc[self] # "a")',
        "P(self))",
        "SF_vars(b(self))",
        'WF_vars((pc[self] \\notin {"p", "r"})',
        "f(self))",
        "WF_vars(g(self))",
        "SF_vars(q(self))",
    ]


@pytest.mark.parametrize("text", ['A == "--algorithm"', "\\* --algorithm A", "(* --fairly *)"])
def test_no_algorithm(text: str) -> None:
    assert translate(Source("Test.tla", module_text(text))) is None


def draw_formula(draw: random.Random, names: dict[str, bool], depth: int) -> tuple[Text, bool]:
    """Bulleted lists whose meaning depends on their alignment, and their value."""
    name = draw.choice(list(names))
    if depth == 0:
        return join(name), names[name]
    bullet, combine = draw.choice([("/\\", all), ("\\/", any)])
    items = [draw_formula(draw, names, draw.randrange(depth)) for _ in range(draw.randint(2, 3))]
    listed = bullets(bullet, [text for text, _ in items])
    value = combine(value for _, value in items)
    if draw.random() < 0.3:
        return stack(f"{name} =", join(" " * draw.randrange(12), listed)), names[name] == value
    equation = join(f"{name} = ", listed)
    if draw.random() < 0.3:  # a line that ends the list, since it begins left of the bullets
        return stack(equation, " " * draw.randrange(len(name)) + "=> FALSE"), names[name] != value
    return equation, names[name] == value


@pytest.mark.slow
def test_substitution_keeps_the_meaning_of_bulleted_lists() -> None:
    draw = random.Random(0)
    formulas, expected = [], []
    for _ in range(60):
        replacements, values = {}, {}
        for name in ("a", "middle", "a_name_that_is_longer_than_its_value"):
            text, values[name] = draw_formula(
                draw, {"TRUE": True, "FALSE": False}, draw.randrange(2)
            )
            replacements[name] = join("(", text, ")")
        formula, value = draw_formula(draw, values, 3)
        formulas.append(join(", (", substitute(formula, replacements), ")"))
        expected.append(str(value).upper())
    lines = stack("<<0", *formulas, ">>")
    result = value_of("\n".join(line.text for line in lines))
    assert re.findall("TRUE|FALSE", show(result)) == expected
