"""How operators and bulleted lists group, on random texts."""

from __future__ import annotations

import random
from pathlib import Path

import pytest
from exports import tlc
from tla_text import module_text

from spectrace.core.base.errors import SpecErrors
from spectrace.core.tla.language.load import load
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.printing import show
from spectrace.core.tla.semantics.terms import Kind, Term

SYMBOLS = r"""+ - * / ^ % ++ -- ** // ^^ %% & && | || $ $$ ?? ## @@ :> <: .. ... < > := |- \div \o
    \oplus \ominus \odot \otimes \oslash \uplus \sqcap \sqcup \wr \star \bullet \prec \sim""".split()  # noqa: SIM905
# Each operator builds the tree of its operands.
DEFINITIONS = "\n".join(f"a {symbol} b == <<a, b>>" for symbol in SYMBOLS) + "\n-. a == <<a>>"


def tree_module(body: str = "") -> str:
    return f"---- MODULE Test ----\n{DEFINITIONS}\n{body}\n====\n"


def draw_chain(draw: random.Random) -> str:
    symbols = draw.sample(SYMBOLS, 3)
    text = draw.choice(["", "", "- "]) + "0"
    for operand in range(1, draw.randint(3, 5)):
        text += f" {draw.choice(symbols)} {operand}"
    return text


@pytest.mark.slow
def test_operators_group_as_in_tlc(tmp_path: Path) -> None:
    draw = random.Random(1)
    loaded = load("Test.tla", text=tree_module(), config_text="")
    evaluator = Evaluator(loaded.model)
    claims = []
    conflicts = []
    for _ in range(1500):
        chain = draw_chain(draw)
        try:
            claims.append(
                f"ASSUME ({chain}) = {show(evaluator.evaluate(loaded.expression(chain)))}"
            )
        except SpecErrors as error:
            assert error.diagnostics[0].code == "E802"
            conflicts.append(chain)
    assert len(claims) > 200
    path = tmp_path / "Test.tla"
    path.with_suffix(".cfg").write_text("")
    path.write_text(tree_module("\n".join(claims)))
    assert "No error has been found" in tlc.printed(path)
    for chain in conflicts[:8]:
        path.write_text(tree_module(f"A == {chain}"))
        assert "Precedence conflict" in tlc.printed(path), chain


def draw_list(draw: random.Random, column: int, depth: int) -> tuple[str, object]:
    """A formula that begins at a column (from 0), and its tree."""
    if depth == 0 or draw.random() < 0.25:
        leaf = draw.randrange(100)
        return str(leaf), leaf
    bullet = draw.choice(["/\\", "\\/"])
    texts = []
    trees = []
    for index in range(draw.randint(1, 3)):
        gap = draw.choice([" ", "   ", " (* é *) ", "\t"])
        inner = len((" " * (column + 2) + gap).expandtabs())
        text, tree = draw_list(draw, inner, depth - 1)
        indent = draw.choice([" " * column, "\t" * (column // 8) + " " * (column % 8)])
        start = draw.choice(["\n", " \\* /\\ 1\n", "\n(* \\/ 2 *)\n"]) + indent if index else ""
        texts.append(start + bullet + gap + text)
        trees.append(tree)
    return "".join(texts), (bullet, trees)


def tree_of(term: Term) -> object:
    if term.kind is Kind.NUMBER:
        return term.data
    return "/\\" if term.kind is Kind.AND else "\\/", [tree_of(part) for part in term.operands]


def test_bulleted_lists_group_by_their_columns() -> None:
    draw = random.Random(2)
    formulas = [draw_list(draw, 2, 4) for _ in range(60)]
    body = "\n".join(f"A{n}(p) ==\n  {text}" for n, (text, _) in enumerate(formulas))
    loaded = load("Test.tla", text=module_text(body), config_text="")
    for n, (text, tree) in enumerate(formulas):
        assert tree_of(loaded.expression(f"A{n}(0)")) == tree, text
