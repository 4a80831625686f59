"""The shipped tables and the cached parser read texts as a freshly built parser does."""

from __future__ import annotations

import json
import random
import re
from dataclasses import fields
from functools import cache
from hashlib import sha256
from types import SimpleNamespace
from typing import Any

import pytest
from lark import Lark
from lark.exceptions import UnexpectedInput

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building import Builder
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.language.parsing.lalr import build_parser, parser, read_grammar
from spectrace.core.spec.language.parsing.layout import BadIndent
from spectrace.core.spec.language.parsing.recover import chunks
from spectrace.core.spec.language.parsing.tables import TABLES, try_parse

TEXTS = [
    "assume a inb orc\n",  # where no name is expected, a keyword may be the start of a word
    "type T = 0..3   \nvar x: map T->T = {t: t for t in T}   # a comment\n\n  # another\n",
    "assume a<-1 and b->c\n",
    "assume forall x in S.x.y\n",
    "def f(a: A)\n  # note\n\n    = a\ndef g = steps\n",
    "process P\n    var steps: bool\n    steps Go\n        action A\n"
    "            step := enabled A or enabled or steps x\n",
    "scenario s\n    ...\n    …\n    P 1: Go\n",
    'protocol p\n    "text" $\n',
    "assume a\r\nassume (b +\r\n   c)  ",
    "assume 1 2\n",
    "assume\n",
    "action A\n        pass\n    pass\n",
]


@cache
def plain_lark() -> Lark:
    builder = Builder()
    methods = SimpleNamespace(
        **{name: getattr(builder, name) for name in dir(builder) if not name.startswith("_")}
    )
    return build_parser(read_grammar(), methods)


def with_spans(x: Any) -> Any:
    """A tree as nested lists that include the spans, which the equality of nodes ignores."""
    if isinstance(x, s.Node):
        return type(x), [with_spans(getattr(x, f.name)) for f in fields(x)]
    return (
        (getattr(x, "span", None), [with_spans(part) for part in x])
        if isinstance(x, list | tuple)
        else x
    )


def read(lark: Lark, text: str) -> list[Any]:
    """The tokens, and then the tree or the error."""
    results: list[Any] = []
    try:
        for t in lark.parse_interactive(text, "start").iter_parse():
            results.append((t.type, str(t), t.line, t.column, t.end_line, t.end_column))
        results.append(with_spans(lark.parse(text, "start")))
    except UnexpectedInput as e:
        results += [
            type(e),
            e.line,
            e.column,
            getattr(e, "token", None),
            getattr(e, "token_history", None),
        ]
    except BadIndent as e:
        results.append(e.span)
    return results


def compare_tables(text: str) -> bool:
    """Asserts that the tables give Lark's tree, or none. Returns whether there is one."""
    try:
        expected = plain_lark().parse(text, "start")
    except UnexpectedInput, BadIndent:
        expected = None
    assert with_spans(try_parse(text, "start", Builder())) == with_spans(expected), text
    return expected is not None


def test_the_tables_are_up_to_date() -> None:
    grammar = sha256(read_grammar().encode()).hexdigest()
    assert json.loads(TABLES.read_text())["grammar"] == grammar, "run tests/generate_parser.py"


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("count", [300, 5000])
def test_the_tables_agree_with_lark_on_damaged_declarations(count: int) -> None:
    dice = random.Random(count)
    texts = [path.read_text(encoding="utf-8") for path in shipped_specs().values()]
    declarations = ["\n".join(lines[:12]) + "\n" for text in texts for _, lines in chunks(text)]
    literals = [t.pattern.value for t in plain_lark().terminals if t.pattern.type == "str"]
    layout = ["", "", " ", "\n", "\n  ", "\r\n", "#", "...", "$", "steps ", "enabled "]
    valid = 0
    for declaration in dice.choices(declarations, k=count):
        words = re.findall(r"\w+|\W", declaration)
        words[dice.randrange(len(words))] = dice.choice(dice.choice([literals, layout]))
        valid += compare_tables("".join(words))
    assert 0.1 * count < valid < 0.9 * count


@pytest.mark.parametrize("text", TEXTS)
def test_odd_texts(text: str) -> None:
    assert read(parser(), text) == read(plain_lark(), text)
    compare_tables(text)


@pytest.mark.parametrize(
    "name",
    [
        n if n == "paxos" else pytest.param(n, marks=pytest.mark.slow)
        for n in sorted(shipped_specs())
    ],
)
def test_shipped_specs(name: str) -> None:
    text = shipped_specs()[name].read_text(encoding="utf-8")
    assert read(parser(), text) == read(plain_lark(), text)
    compare_tables(text)


def test_a_text_that_was_read_under_another_name() -> None:
    text = "def f(a: set[bool]) = a | a - a\n"
    for name in ("one.spec", "other.spec"):
        with pytest.raises(SpecErrors, match="without brackets") as raised:
            load_model(Source(name, text))
        assert [d.source.name for d in raised.value.diagnostics] == [name]
        with pytest.raises(SpecErrors) as raised:
            load_model(Source(name, f"{text}assume\n"))
        assert [d.source.name for d in raised.value.diagnostics] == [name]
