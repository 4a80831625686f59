"""Errors in TLA+ modules and configurations. In each case, `»` marks the expected location."""

from __future__ import annotations

import random
import re
from pathlib import Path

import pytest
from tla_text import module_text

from spectrace.core.base.errors import CODES, SpecErrors, UsageError
from spectrace.core.tla.language.load import load

MODULES = Path(__file__).parent / "modules"
BEHAVIOR = "VARIABLE x\nInit == x = 0\nNext == x' = x\n"
COUNTER = "Step(n) == n\nVARIABLE count\n"
# code, part of the message, body of the module, configuration
CASES = [
    ("E103", "never closed", "A == »(1 + 2\nB == 3", ""),
    ("E103", "but found `->`", "A == [n \\in {1} »-> n]", ""),
    ("E103", "closes nothing", "A == 1 + 2»)", ""),
    ("E103", "string is never closed", 'A == »"text', ""),
    ("E103", "comment is never closed", "»(* a (* b *)", ""),
    ("E103", "no-break space", "A == 1»\u00a0+ 2", ""),
    ("E201", "already defined", "A == 1\n»A == 2", ""),
    ("E201", "already defined", "A(n) == \\E »n \\in {} : n", ""),
    ("E201", "module Sequences", "»Len(s) == 1", ""),
    ("E103", "no escape", 'A == »"a\\d"', ""),
    ("E103", "cannot be hidden", "THEOREM T == TRUE\nHIDE T, »1 = 1", ""),
    ("E103", "between RECURSIVE", "RECURSIVE A(_)\nVARIABLE »v\nA(n) == n", ""),
    ("E201", "declared RECURSIVE", "RECURSIVE A(_), »A(_)\nA(n) == n", ""),
    ("E201", "module TLC", "»ToString(s) == 1", ""),
    ("E201", "given twice", "A == [a |-> 1, »a |-> 2]", ""),
    ("E203", "unknown name", "A == »B\nB == 1", ""),
    ("E203", "unknown name", "A(n) == »A(n)", ""),
    ("E203", "unknown name", "A == »@", ""),
    ("E203", "unknown name", 'A == "é"\t= »b', ""),
    ("E203", "unknown name", 'A == (* 🙂 *) "🙂" = »b', ""),
    ("E203", "unknown name", 'A == {"é", ' + "1, " * 500 + "»b} /\\ TRUE", ""),
    ("E203", "unknown name", "A == {" + "1, " * 500 + "2} /\\ TRUE\nB == »b", ""),
    ("E203", "never defined", "RECURSIVE »A(_)", ""),
    ("E203", "nothing is substituted", COUNTER + "I == »INSTANCE Counter", ""),
    ("E203", "no constant or variable", "I == INSTANCE Counter WITH »Limt <- 1", ""),
    (
        "E203",
        "does not define",
        COUNTER + "I == INSTANCE Counter WITH Limit <- 1\nA == I!»Hidden",
        "",
    ),
    ("E209", "takes 1 argument", "A(n) == n\nB == »A(1, 2)", ""),
    ("E209", "an operator that takes", "A == SelectSeq(<<>>, »1)", ""),
    ("E209", "LAMBDA can only", "A(n) == n\nB == A(»LAMBDA n : n)", ""),
    ("E501", "has no value", "CONSTANT »N", ""),
    ("E801", "cannot find", "INSTANCE »Missing", ""),
    ("E801", "import each other", "INSTANCE »Test", ""),
    ("E802", "parentheses", "A == TRUE /\\ TRUE »\\/ FALSE", ""),
    ("E802", "parentheses", "A == 1 = 1 »= TRUE", ""),
    ("E802", "parentheses", "A == 1 + 2 »% 3", ""),
    ("E803", "cannot be an action", BEHAVIOR + "A == »Next'", ""),
    ("E803", "argument `v`", BEHAVIOR + "P(v) == v'\nA == P(»x')", ""),
    ("E803", "cannot be applied", BEHAVIOR + "A == []»Next", ""),
    ("E803", "cannot be a temporal", BEHAVIOR + "A == TRUE = (»[]Init)", ""),
    ("E803", "argument `v`", BEHAVIOR + "P(v) == {v}\nA == P(»<>Init)", ""),
    ("E803", "cannot be combined", BEHAVIOR + "A == »Next => []Init", ""),
    ("E803", "assumption", BEHAVIOR + "ASSUME »x = 1", ""),
    ("E803", "substitute for `Limit`", COUNTER + "INSTANCE Counter WITH Limit <- »count", ""),
    ("E803", "is an action", BEHAVIOR, "INIT Init NEXT Next INVARIANT »Next"),
    ("E803", "is an action", BEHAVIOR + "A == »x' > x", "INIT Init NEXT Next PROPERTY A"),
    ("E804", "no part", "A == 1 + 2\nB == A!»3", ""),
    ("E804", "no label", "A == 1 + 2\nB == A!»first", ""),
    ("E805", "a keyword", BEHAVIOR, "»INVARIANTE Init"),
    ("E805", "does not define", BEHAVIOR, "INIT Init NEXT »Nxt"),
    ("E805", "given twice", BEHAVIOR, "INIT Init »INIT Init"),
    ("E805", "a name", BEHAVIOR, "INVARIANTS Init», Init"),
    ("E805", "a value", "CONSTANT N", "CONSTANT N = »INVARIANT Inv"),
    ("E805", "either SPECIFICATION", BEHAVIOR, "SPECIFICATION Init NEXT »Next"),
    ("E805", "no next-state action", BEHAVIOR, "SPECIFICATION »Init"),
    ("E805", "parameters of", "CONSTANT F(_)\nA == 1", "CONSTANT F <- »A"),
    ("E805", "non-constant", BEHAVIOR + "CONSTANT »N", "CONSTANT N <- Init"),
    ("E805", "non-constant", 'CONSTANT »N\nA == TLCGet("queue")', "CONSTANT N <- A"),
    ("E806", "too large", "A == -»\\h80000000", ""),
    ("E806", "too large", "CONSTANT N", "CONSTANT N = {1, »4000000000}"),
    ("E806", "quantifiers", BEHAVIOR + "S == »\\EE y : []Init", "SPECIFICATION S"),
    ("E806", "second", BEHAVIOR + "S == Init /\\ [][Next]_x /\\ »[][Init]_x", "SPECIFICATION S"),
    ("E806", "does not end", "A == 1\nB == »A + 1\nASSUME B = 2", "CONSTANT A <- B"),
]


@pytest.mark.parametrize(("code", "message", "body", "config"), CASES)
def test_error(code: str, message: str, body: str, config: str) -> None:
    texts = {"Test.tla": module_text(body), "Test.cfg": config}
    ((name, before),) = [(name, text.split("»")[0]) for name, text in texts.items() if "»" in text]
    module, config = (text.replace("»", "") for text in texts.values())
    with pytest.raises(SpecErrors) as raised:
        load(MODULES / "Test.tla", text=module, config_text=config)
    error = raised.value.diagnostics[-1]
    assert (error.code, Path(error.source.name).name) == (code, name)
    assert message in error.message
    assert (error.span.line, error.span.column) == (
        before.count("\n") + 1,
        len(before.split("\n")[-1]) + 1,
    )
    assert error.hint


def test_every_code_has_a_case() -> None:
    missing = {code for code in CODES if code.startswith("E8")} - {case[0] for case in CASES}
    assert missing <= {"E807"}  # see pluscal/test_pluscal_errors.py


@pytest.mark.parametrize(
    ("line", "hint"),
    [
        ("A = 1", "needs `==`"),
        ("A == 1 != 2", "inequality"),
        ("A == !TRUE /\\ 1 != 2", "write `~`"),
        ("A == IF TRUE THEN 1", "ELSE"),
        ("A == {1, 2,}", "comma"),
        ("A == [<<1>> EXCEPT [1] = 2]", "EXCEPT !"),
    ],
)
def test_syntax_errors_have_a_hint(line: str, hint: str) -> None:
    with pytest.raises(SpecErrors) as raised:
        load("Test.tla", text=module_text(f"B == 1\n{line}\nC == 2"), config_text="")
    (error,) = raised.value.diagnostics
    assert error.span.line == 4
    assert hint in error.hint


@pytest.mark.parametrize("entry", ["CONSTRAINT n <= 2", "INVARIANT n \\in S", "INVARIANT Ok(1)"])
def test_a_formula_in_a_configuration_has_a_hint(entry: str) -> None:
    with pytest.raises(SpecErrors) as raised:
        load("Test.tla", text=module_text("VARIABLE n"), config_text=entry)
    assert "define it in the module" in raised.value.diagnostics[0].hint


def test_usage_errors(tmp_path: Path) -> None:
    path = tmp_path / "Test.tla"
    path.write_text(module_text("CONSTANT N"))
    (tmp_path / "Small.cfg").write_text("CONSTANT N = 1")
    with pytest.raises(UsageError, match="no configuration") as raised:
        load(path)
    assert "Small.cfg" in raised.value.hint
    with pytest.raises(UsageError, match="no constant `M`"):
        load(path, "Small", constants={"M": "1"})
    with pytest.raises(UsageError, match="not a folder"):
        load(path, "Small", [tmp_path / "missing"])


@pytest.mark.parametrize("text", ["", "1 +", "(1", "1\nA == 2", "1\n====\n2", "Nope"])
def test_errors_in_an_expression(text: str) -> None:
    loaded = load("Test.tla", text=module_text(""), config_text="")
    with pytest.raises(SpecErrors) as raised:
        loaded.expression(text)
    assert "<expression>:" in raised.value.render()


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", ["Syntax", "Recursion", "Instances", "Replacements"])
def test_a_damaged_file_is_loaded_or_explained(name: str) -> None:
    draw = random.Random(name)
    originals = [(MODULES / f"{name}{ending}").read_text() for ending in (".tla", ".cfg")]
    rejected = 0
    for _ in range(40):
        texts = list(originals)
        which = int(draw.random() < 0.2)
        tokens = re.findall(r"\w+|\s+|.", texts[which])
        tokens[draw.randrange(len(tokens))] = draw.choice(["", "", *draw.sample(tokens, 3)])
        texts[which] = "".join(tokens)
        try:
            load(MODULES / f"{name}.tla", text=texts[0], config_text=texts[1])
        except SpecErrors as error:
            assert error.render().startswith("error[E")
            rejected += 1
    assert rejected > 5
