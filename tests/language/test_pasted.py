"""Text that was pasted from web pages, PDFs, chats or other editors is read like the original."""

from __future__ import annotations

import codecs
from collections.abc import Callable
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source, decode_text
from spectrace.core.spec.language.format import format_text
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.model import Model

TYPED = """protocol pump
    "A pump - with \\"words\\" in no quotes."

enum Mode = off, on_, hot                          # what it does
type Level = 0..9

var mode: Mode = off
var level: Level = 5

action Up
    require mode == on_ and level - 1 < 8
    level := min(level + 1, 9)

action Switch(m: Mode)
    mode := m

step Slow: level' - level <= 1
""".replace('\\"words\\"', "words")


def with_unicode_spaces(text: str) -> str:
    """The text with some spaces, also in indentation, replaced by non-breaking and thin ones."""
    return text.replace("  ", " \u00a0").replace(" :=", "\u2009:=")


DISTORTIONS: dict[str, Callable[[str], str]] = {
    "blanks": with_unicode_spaces,
    "quotes": lambda t: (
        t.replace('"A', "“A").replace('quotes."', "quotes.”").replace("level'", "level’")
    ),
    "dashes": lambda t: t.replace("level - 1", "level \u2212 1").replace(
        "level' - level", "level' \u2013 level"
    ),
    "unseen": lambda t: (
        t.replace("level", "le\u200bvel")
        .replace("require", "\u2060require")
        .replace("enum", "\ufeffenum")
    ),
    "old line ends": lambda t: t.replace("\n", "\r"),
    "line ends": lambda t: t.replace("\n", "\r\n"),
    "mixed line ends": lambda t: t.replace("\n\n", "\r\n\r").replace("= 5\n", "= 5\u2028"),
}


def content(model: Model) -> object:
    """The parts of a model that do not depend on its source text."""
    return model.vars, model.actions, model.properties, model.types, model.doc


@pytest.mark.parametrize("distortion", DISTORTIONS)
def test_read_as_typed(distortion: str) -> None:
    pasted = DISTORTIONS[distortion](TYPED)
    assert pasted != TYPED
    assert content(load_model(Source("pump.spec", pasted))) == content(
        load_model(Source("pump.spec", TYPED))
    )
    assert format_text(Source("pump.spec", pasted)) == format_text(Source("pump.spec", TYPED))


def test_words_in_quotes_and_comments_stay() -> None:
    text = 'protocol p\n    "A “good” day – at last"\n# l’eau\nvar x: bool = true\n'
    assert load_model(Source("p.spec", text)).doc == "A “good” day – at last"
    assert "# l’eau" in format_text(Source("p.spec", text))


@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"]
)
def test_encodings(encoding: str) -> None:
    assert decode_text(TYPED.encode(encoding)) == TYPED
    assert decode_text(codecs.BOM_UTF8 + b"protocol p\n") == "protocol p\n"


@pytest.mark.parametrize(
    ("sign", "said"),
    [("≤", "`<=`"), ("а", "cyrillic small letter a"), ("\x07", "U+0007"), ("ｘ", "`x`")],
)
def test_an_unknown_character_is_described(sign: str, said: str) -> None:
    with pytest.raises(SpecErrors) as raised:
        load_model(Source("p.spec", f"protocol p\nvar x: 0..3 = 0\nassume 1 {sign} 2\n"))
    (d,) = raised.value.diagnostics
    assert (d.code, d.span.line, d.span.column) == ("E102", 3, 10) and said in d.render()


BREAKS = ["\r", "\x0b", "\x0c", "\x85", "\u2028", "\u2029"]
COUNTER = {
    "c.spec": "protocol c\nvar x: 0..2 = 0\naction Up\n    require x < 2  # up@\n    x += 1\n"
    "invariant Small: x < 2\ninstance one:\n",
    "C.tla": "---- MODULE C ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\n"
    "Next == x' = (x + 1) % 3 \\* up@\nSmall == x < 2\n====\n",
    "C.cfg": "INIT Init NEXT Next\n\\* up@\nINVARIANT Small\n",
}


@pytest.mark.verdict
@pytest.mark.parametrize("name", COUNTER)
def test_a_comment_hides_no_code(name: str, tmp_path: Path) -> None:
    def check(end: str) -> int:
        for file, text in COUNTER.items():
            (tmp_path / file).write_bytes(text.replace("@", end * (file == name)).encode())
        return spectrace.check(tmp_path / name.replace(".cfg", ".tla"), engine="python").exit

    code = {"c.spec": "    require x < 1", "C.tla": " /\\ x < 1", "C.cfg": "CHECK_DEADLOCK FALSE"}
    check("\n" + code[name])  # so that the cache has this reading
    for char in BREAKS:
        with pytest.raises(SpecErrors, match="unusual line end"):
            check(char + code[name])
    assert check("\r") == check("\x0c") == 12


def test_a_page_break_is_no_line() -> None:
    with pytest.raises(SpecErrors) as raised:
        load_model(Source("p.spec", "protocol p\n\x0c\nvar x: bool = nope\n"))
    assert raised.value.diagnostics[0].span.line == 3
