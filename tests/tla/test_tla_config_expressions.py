"""Expressions in configurations and in `-D`, compared with values that Python computes."""

from __future__ import annotations

import random
import sys
from functools import partial
from pathlib import Path

import pytest
from tla_text import module_text

import spectrace
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.source import Source
from spectrace.core.tla.language.config import parse_config

BEHAVIOR = "INIT Init NEXT Next\n"
STILL = "VARIABLE x\nInit == x = 0\nNext == UNCHANGED x\n"
TOKENS = """CONSTANT Node, Quorum
VARIABLE held
Init == held = {}
Next == \\E n \\in Node : held' = IF n \\in held THEN held \\ {n} ELSE held \\cup {n}
TypeOK == held \\subseteq Node
Meets == \\A q \\in Quorum : q \\subseteq Node
"""


def write(folder, body, config, extends="Integers"):
    (folder / "Test.cfg").write_text(config, encoding="utf-8")
    (folder / "Test.tla").write_text(module_text(body, extends), encoding="utf-8")
    return folder / "Test.tla"


def draw_number(rng, known, depth=0):
    """The words of an integer expression, and its value. `known` has the earlier constants."""
    if depth > 2 or rng.random() < 0.25:
        names = [(name, value) for name, value in known.items() if type(value) is int]
        if names and depth and rng.random() < 0.5:
            name, value = rng.choice(names)
            return [name], value
        value = rng.randrange(5)
        return [str(value)], value
    (a, x), (b, y) = (draw_number(rng, known, depth + 1) for _ in range(2))
    a, b = (["(", *words, ")"] if len(words) > 1 else words for words in (a, b))
    name = f"v{depth}"
    return rng.choice(
        [
            ([*a, "+", *b], x + y),
            ([*a, "-", *b], x - y),
            (["IF", *a, "=", *b, "THEN", *a, "ELSE", "7"], x if x == y else 7),
            (["CASE", *a, "<", *b, "->", *a, "[]", "OTHER", "->", *b], min(x, y)),
            (["LET", name, "==", *a, "w", "==", "1", "IN", name, "+", *b], x + y),
            (["CHOOSE", name, "\\in", "{", *a, "}", ":", name, "=", name], x),
            (["Cardinality", "(", *a, "..", *b, ")"], len(range(x, y + 1))),
            (["Len", "(", "<<", *a, ",", "<<", *b, ">>", ">>", ")"], 2),
            (["[", "INIT", "|->", *a, ",", "k", "|->", '"]"', "]", "[", '"INIT"', "]"], x),
        ]
    )


def draw_value(rng, known):
    (a, x), (b, y) = (draw_number(rng, known, 1) for _ in range(2))
    return rng.choice(
        [
            draw_number(rng, known),
            (["(", *a, ")", "..", "(", *b, ")"], set(range(x, y + 1))),
            (["<<", *a, ",", *b, ">>"], (x, y)),
            (["[", "k", "|->", *a, "]"], {"k": x}),
            (["UNION", "{", "{", *a, "}", ",", "{", *b, "}", "}"], {x, y}),
            (["DOMAIN", "<<", *a, ">>"], {1}),
            (["{", "1", ",", "2", "}"], {1, 2}),
        ]
    )


def show(value):
    if isinstance(value, dict):
        return f"[k |-> {value['k']}]"
    if isinstance(value, int):
        return str(value)
    items = ", ".join(map(str, value))
    return f"<<{items}>>" if isinstance(value, tuple) else f"{{{items}}}"


@pytest.mark.verdict
@pytest.mark.parametrize("seed", range(12))
def test_random_entries_have_the_values_that_python_computes(seed, tmp_path):
    rng = random.Random(seed)
    known, entries, given = {}, [], {}
    for name in "ABCDEFGH":
        words, known[name] = draw_value(rng, known)
        gaps = [" "] * 8 + ["\n", "\t", " (* ] IN *) ", " \\* THEN (\n"]
        text = "".join(word + rng.choice(gaps) for word in words)
        if rng.random() < 0.2:
            given[name], text = text, "0 "
        entries.append(f"{name} = {text}")
    rng.shuffle(entries)
    claims = " /\\ ".join(f"{name} = {show(value)}" for name, value in known.items())
    body = f"CONSTANT {', '.join(known)}\n{STILL}Inv == {claims} /\\ x = 0\nWrong == ~Inv"
    for invariant, code in (("Inv", 0), ("Wrong", 12)):
        config = f"{BEHAVIOR}CONSTANTS {''.join(entries)}INVARIANT {invariant}"
        path = write(tmp_path, body, config)
        assert spectrace.check(path, sizes=given, engine="python").exit == code, config


@pytest.mark.verdict
@pytest.mark.parametrize(
    ("entries", "claim"),
    [
        ("A = CASE  B = DOMAIN", "A # B /\\ A \\notin Nat"),
        ("A = Max  B = {Max}", "A \\in B /\\ A # 7"),
        ("A = (Max)  B = {Max + 0}", "A = 7 /\\ B = {7}"),
        ("A = {a, b}  B = [leader |-> a, spare |-> c]", "B.leader \\in A /\\ B.spare \\notin A"),
        ("A = {a} \\cup {b}  B = a :> 1 @@ b :> 2", "DOMAIN B = A"),
        ("A = 1..2  A = {3}  B = {3}  B = 1..2", "A = {3} /\\ B = {1, 2}"),
        ("A <- 1..2  A = 5  B <- Max  B <- {Max}", "A = {1, 2} /\\ B = {7}"),
        ("A = IN  B = <<Any, Head, Int>>", 'A \\notin B[3] /\\ 1 \\in B[3] /\\ B[1] # "k"'),
        ("A <- 1..2  B = 0  Max = B + 1", "A = {1, 2} /\\ Max = 1"),
        ("A = 0  B = 0  Twice(1) = <<1>>  Twice(2) = 2..3", "Twice(1)[1] + 1 \\in Twice(2)"),
        ("A = 1..2  + <- Minus  B = 0", "5 + 1 = 4"),
        ("A = ⟨1, 2⟩  B = [INIT ↦ [A EXCEPT ![1] = <<@>>]]", "B.INIT = <<<<1>>, 2>>"),
        ("A = 1  B = /\\ A = 1\n            /\\ \\/ FALSE\n               \\/ TRUE", "B"),
    ],
)
def test_meaning_of_entries(entries, claim, tmp_path):
    definitions = "Max == 7\nTwice(n) == 2 * n\nMinus(a, b) == a - b\n"
    body = f"CONSTANT A, B\n{STILL}{definitions}Inv == x = 0 /\\ {claim}"
    path = write(tmp_path, body, f"{BEHAVIOR}INVARIANT Inv\nCONSTANT {entries}")
    assert spectrace.check(path, engine="python").exit == 0


def test_a_string_is_no_model_value(tmp_path):
    body = f'CONSTANT A, B\n{STILL}Max == 7\nInv == x = 0 /\\ A = "Max" /\\ B = 8'
    path = write(tmp_path, body, f'{BEHAVIOR}INVARIANT Inv\nCONSTANT A = "Max"  B = Max + 1')
    assert spectrace.check(path, engine="python").exit == 0


@pytest.mark.parametrize(
    ("entries", "message", "column"),
    [
        ("A = 1..Maxx", "unknown name `Maxx`", 17),
        ("A = SetToSeq({1})", "unknown name `SetToSeq`", 14),
        ("A = x + 1", "a state function", 14),
        ("A = A + 1", "does not end", 14),
        ("A = {Max}  Init = <<Max>>", "both a name in the module and a model value", 30),
        ("A = {1, 2", "never closed", 14),
        ("A = [1,2]", "not complete", 14),
        ("A =  Max = 1", "expected a name", 19),
        ("A = {INIT, RUN}", "expected a value, but found `INIT`", 15),
        ("A = 2 # Max", "after `#`", 18),
        ("A =", "expected a value", 12),
        ("A = 1 VIEW <<x>>", "expected a name", 21),
        ("A = 1 VIEW x + 1", "expected a keyword", 23),
    ],
)
def test_mistakes_are_located(entries, message, column, tmp_path):
    path = write(tmp_path, f"CONSTANT A\n{STILL}Max == 7", f"{BEHAVIOR}CONSTANT {entries}")
    with pytest.raises(SpecErrors) as raised:
        spectrace.check(path)
    (found,) = raised.value.diagnostics
    assert message in found.message
    assert (Path(found.source.name).name, found.span.line) == ("Test.cfg", 2)
    assert found.span.column == column


def test_a_mistake_on_the_command_line(tmp_path):
    path = write(tmp_path, f"CONSTANT A\n{STILL}", f"{BEHAVIOR}CONSTANT A = 1")
    with pytest.raises(UsageError, match=r"`A = 1\.\.`"):
        spectrace.check(path, sizes={"A": "1.."})


@pytest.mark.verdict
def test_symmetry_needs_no_definition(tmp_path):
    config = f"{BEHAVIOR}INVARIANT TypeOK Meets CONSTANT Node = {{a, b, c}} Quorum = SUBSET Node"
    plain = spectrace.check(write(tmp_path, TOKENS, config))
    reduced = spectrace.check(write(tmp_path, TOKENS, f"{config} SYMMETRY Permutations(Node)"))
    assert (plain.exit, plain.distinct_states, reduced.exit, reduced.distinct_states) == (
        0,
        8,
        0,
        4,
    )


@pytest.mark.verdict
@pytest.mark.parametrize(("quorum", "code"), [("SUBSET Node", 0), ("SUBSET (Node \\cup {d})", 12)])
def test_a_proof_keeps_a_constant_that_is_defined_by_another(quorum, code, tmp_path):
    config = f"{BEHAVIOR}INVARIANT TypeOK Meets CONSTANT Node = {{a, b}} Quorum = {quorum}"
    result = spectrace.prove(write(tmp_path, TOKENS, config))
    assert result.exit == code


@pytest.mark.parametrize(
    ("definitions", "advice"),
    [
        ("Pick == CHOOSE v : v \\notin {1} /\\ v # 2", "`CONSTANT Pick = Pick`"),
        ("I == INSTANCE Other\nPick == I!None", "`CONSTANT None = [Other] None`"),
        ("Pick == CHOOSE v : v \\in {1}", "`CHOOSE x \\in S : ...`"),
        ("Pick == CHOOSE v : v \\notin {x}", "`CHOOSE x \\in S : ...`"),
        ("Pick == {CHOOSE v : v \\notin {1}}", "`CHOOSE x \\in S : ...`"),
    ],
)
def test_a_model_value_is_advised_only_where_it_keeps_the_meaning(definitions, advice, tmp_path):
    (tmp_path / "Other.tla").write_text("---- MODULE Other ----\nNone == CHOOSE v : TRUE\n====")
    body = f"{STILL}{definitions}\nInv == Pick # x"
    result = spectrace.check(write(tmp_path, body, f"{BEHAVIOR}INVARIANT Inv"), engine="python")
    assert result.exit == 75
    assert advice in " ".join(str(result).split())
    if "CONSTANT" in advice:
        pasted = write(tmp_path, body, f"{BEHAVIOR}INVARIANT Inv {advice.strip('`')}")
        assert spectrace.check(pasted, engine="python").exit == 0


def test_the_files_for_tlc_have_no_expression_in_their_configuration(tmp_path):
    config = f"{BEHAVIOR}INVARIANT TypeOK Meets CONSTANT Node = {{a, b}} Quorum = SUBSET Node"
    assert spectrace.prove(write(tmp_path, TOKENS, config), write=True).exit == 0
    assert "Quorum <- Value" in (tmp_path / "Test_inductive.cfg").read_text()
    assert spectrace.check(tmp_path / "Test_inductive.tla", engine="python").exit == 0


def test_the_files_for_tlc_keep_the_numbers_finite(tmp_path):
    body = "CONSTANT N\nVARIABLE x\nInit == x = 0\nNext == x' \\in Nat\nInv == x >= 0\nTwo == 2"
    path = write(tmp_path, body, f"{BEHAVIOR}INVARIANT Inv CONSTANT N = 2 Nat <- 0..3 Two = 3")
    assert spectrace.prove(path, write=True).exit == 0
    written = (tmp_path / "Test_inductive.cfg").read_text()
    assert "Nat <- Value" in written and "Two = 3" in written
    assert spectrace.check(tmp_path / "Test_inductive.tla", engine="python").exit == 0


def test_a_table_of_expressions_gives_no_files_for_tlc(tmp_path):
    body = f"CONSTANT N, Limit(_)\n{STILL}Inv == x \\in Limit(1)"
    path = write(tmp_path, body, f"{BEHAVIOR}INVARIANT Inv CONSTANT N = 2 Limit(1) = 0..N")
    assert spectrace.prove(path, write=True).exit == 0
    assert not (tmp_path / "Test_inductive.cfg").exists()


@pytest.mark.verdict
def test_a_proof_reads_back_what_it_has_stated(tmp_path):
    body = f"CONSTANT N, S\n{STILL}Inv == x = 0 /\\ N \\in S"
    path = write(tmp_path, body, f"{BEHAVIOR}INVARIANT Inv CONSTANT N = 2 S <- {{N}}")
    result = spectrace.prove(path, write=True)
    assert result.exit == 0 and "fixed: S <- {N}" in " ".join(str(result).split())
    assert spectrace.check(tmp_path / "Test_inductive.tla", engine="python").exit == 0


def test_a_deep_expression_is_refused(request):
    request.addfinalizer(partial(sys.setrecursionlimit, sys.getrecursionlimit()))
    sys.setrecursionlimit(1000)  # Python's default, which other tests raise
    source = Source("Test.cfg", f"CONSTANT A = f{'[1]' * 1000}")
    with pytest.raises(SpecErrors, match="too deeply"):
        parse_config(source)
