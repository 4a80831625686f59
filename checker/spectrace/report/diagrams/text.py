"""Text in pictures.

Names and values come from specs, logs and traces, and must stay text in every format.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator
from html import escape

from rich.cells import cell_len, chop_cells

# Characters that cannot be seen, that XML does not allow, or that change the order of the text
# around them.
UNSEEN = re.compile(
    "[\x00-\x1f\x7f-\x9f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\ufffe\uffff\ud800-\udfff"
    "\U000e0000-\U000e007f]"
)
RIGHT_TO_LEFT = re.compile(
    "[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\U00010800-\U00010fff\U0001e800-\U0001efff]"
)

Piece = tuple[str, str]  # a class of the style sheet, and text
Line = list[Piece]


def escape_invisible(text: str) -> str:
    """The text with invisible characters escaped: `\\n`, `\\u202e`."""
    return UNSEEN.sub(lambda c: c[0].encode("unicode_escape").decode("ascii"), text)


def isolate_rtl(text: str) -> str:
    """Wraps right-to-left text in Unicode isolates, so that it cannot reorder its surroundings."""
    return f"\u2068{text}\u2069" if RIGHT_TO_LEFT.search(text) else text


def escape_markup(text: str) -> str:
    """Text for HTML and SVG."""
    return escape(isolate_rtl(escape_invisible(text)))


def display_width(text: str) -> int:
    """The number of columns of a text in a font of fixed width."""
    return cell_len(text)


def truncate(text: str, most: int) -> str:
    """The text, with its end cut off if it has more than `most` characters."""
    return text if len(text) <= most else text[: most - 2] + " …"


def truncate_middle(text: str, cells: int) -> str:
    """Shortens a text to at most `cells` columns.

    The middle is cut, because names often differ at their ends.
    """
    if len(text) > 20 * cells:  # for speed: only the ends matter
        text = text[: 10 * cells] + text[-10 * cells :]
    text = escape_invisible(text)
    if display_width(text) <= cells:
        return text
    end = max(0, (cells - 1) // 3)
    tail = text[-end:] if end else ""
    while tail and (display_width(tail) > end or unicodedata.combining(tail[0])):
        tail = tail[1:]
    return (
        (chop_cells(text[: 10 * cells], max(1, cells - 1 - display_width(tail))) or [""])[0]
        + "…"
        + tail
    )


def wrap_pieces(pieces: Iterable[Piece], cells: int, indent: int = 0) -> list[Line]:
    """Breaks pieces of text into lines of at most `cells` columns.

    Later lines are indented further.
    """
    lines: list[Line] = [[("", " " * indent)]] if indent else [[]]
    used = indent
    for kind, text in pieces:
        for word in _words(escape_invisible(text), cells - indent - 4):
            if used + display_width(word.rstrip()) > cells and used > indent + 2:
                lines.append([("", " " * (indent + 2))])
                used = indent + 2
                word = word.lstrip()
            if lines[-1] and lines[-1][-1][0] == kind:
                lines[-1][-1] = kind, lines[-1][-1][1] + word
            else:
                lines[-1].append((kind, word))
            used += display_width(word)
    return lines


def _words(text: str, most: int) -> Iterator[str]:
    for word in re.findall(r"\s*\S+\s*|\s+", text):
        yield from [word] if display_width(word) <= most else chop_cells(word, most)
