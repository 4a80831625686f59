"""Conversion between parser and editor positions, for texts with tabs, pasted characters and
emoji.
"""

from __future__ import annotations

import pytest
from hypothesis import strategies as st
from tried import tried

from spectrace.core.base.source import Source
from spectrace.core.spec.language.parsing.pasted import normalize, without_tabs
from spectrace.editors.lsp.positions import Place, PositionConverter

TEXT = 'var x\u00a0: int\t= 1 # 🦀\r\n"🦀" y\u200bz ≤ “é”\rrest\u2028more\n'


def test_the_text_is_normalized_as_for_the_parser() -> None:
    places = PositionConverter(TEXT)
    assert places.read == without_tabs(normalize(Source("", TEXT)))[0].text


@pytest.mark.slow
@tried(
    50,
    1000,
    st.text(
        st.sampled_from(
            [
                '"',
                "#",
                "a",
                "é",
                "🦀",
                "\t",
                "\n",
                "\r",
                "\u200b",
                "“",
                "”",
                "–",
                "\u2028",
                "\x0b",
                " ",
            ]
        )
    ),
)
def test_positions_round_trip(text: str) -> None:
    places = PositionConverter(text)
    assert places.read == without_tabs(normalize(Source("", text)))[0].text
    for offset, char in enumerate(text):
        if char in 'a"#🦀':
            at = places.at(offset)
            line, column = places.parsed(at)
            assert places.read.split("\n")[line - 1][column - 1] == char
            assert places.place(line, column) == at


@pytest.mark.parametrize(("encoding", "column"), [("utf-16", 4), ("utf-8", 6), ("utf-32", 3)])
def test_columns_count_code_units(encoding: str, column: int) -> None:
    places = PositionConverter("# é\n# 🦀x", encoding)
    assert places.at(7) == Place(1, column) and places.parsed(Place(1, column)) == (2, 4)
