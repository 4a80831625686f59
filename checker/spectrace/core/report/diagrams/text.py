"""Escapes, measures and wraps the text in diagrams.

Names and values come from specs, logs and traces, and must never become markup in any format.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Iterator
from html import escape

from rich.cells import cell_len, chop_cells

from spectrace.core.report.changes import Line as Line
from spectrace.core.report.changes import Piece

# Characters that cannot be seen, that XML does not allow, or that reorder the text around them.
INVISIBLE = re.compile(
    "[\x00-\x1f\x7f-\x9f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff"
    "\ufff9-\ufffb\ufffe\uffff\ud800-\udfff\U000e0000-\U000e007f]"
)
RIGHT_TO_LEFT = re.compile(
    "[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\U00010800-\U00010fff\U0001e800-\U0001efff]"
)


def escape_invisible(text: str) -> str:
    """Replaces invisible characters by escapes such as `\\n` and `\\u202e`."""
    return INVISIBLE.sub(lambda match: match[0].encode("unicode_escape").decode("ascii"), text)


def isolate_rtl(text: str) -> str:
    """Wraps right-to-left text in Unicode isolates, so that it cannot reorder its surroundings."""
    return f"\u2068{text}\u2069" if RIGHT_TO_LEFT.search(text) else text


def escape_markup(text: str, is_key: bool = False) -> str:
    """Escapes text for HTML and SVG. Isolates become references, which `escape_controls` keeps.

    is_key: a script compares it with its data, so it gets no isolates.
    """
    text = escape_invisible(text)
    markup = escape(text if is_key else isolate_rtl(text))
    return markup.replace("\u2068", "&#x2068;").replace("\u2069", "&#x2069;")


def render_line(line: Line, tag: str) -> str:
    """Renders a line as markup, with an element `tag` around each piece that has a class."""
    markup = ""
    for css_class, text in line:
        if css_class:
            markup += f'<{tag} class="{css_class}">{escape_markup(text)}</{tag}>'
        else:
            markup += escape_markup(text)
    return markup


def split_fields(text: str) -> tuple[str, list[str], str]:
    """Splits `Vote(1, {a, b})` into `Vote(`, its two fields, and `)`; likewise a record of TLA+."""
    match = re.fullmatch(r"([\w.]+\(|\[)(.*)([)\]].*)", text)
    if not match:
        return text, [], ""
    fields: list[str] = []
    depth = 0
    for part in match[2].split(", "):
        fields.append(f"{fields.pop()}, {part}" if depth else part)
        depth += len(re.findall(r"[(\[{]|<<", part)) - len(re.findall(r"[)\]}]|>>", part))
    return match[1], fields, match[3]


def display_width(text: str) -> int:
    """The number of columns that a text takes in a monospaced font."""
    return cell_len(text)


def truncate_middle(text: str, columns: int) -> str:
    """Shortens a text to `columns`. Its end is kept, because names often differ only there."""
    if len(text) > 20 * columns:  # for speed: only the ends matter
        text = text[: 10 * columns] + text[-10 * columns :]
    text = escape_invisible(text)
    if display_width(text) <= columns:
        return text
    tail_columns = max(0, (columns - 1) // 3)
    tail = text[-tail_columns:] if tail_columns else ""
    while tail and (display_width(tail) > tail_columns or unicodedata.combining(tail[0])):
        tail = tail[1:]
    head_columns = max(1, columns - 1 - display_width(tail))
    chunks = chop_cells(text[: 10 * columns], head_columns) or [""]
    return f"{chunks[0]}…{tail}"


def wrap_pieces(pieces: Iterable[Piece], columns: int, indent: int = 0) -> list[Line]:
    """Breaks pieces of text into lines. Continuation lines are indented by two more columns."""
    lines: list[Line] = [[("", " " * indent)]] if indent else [[]]
    used = indent
    for css_class, text in pieces:
        for word in _split_words(escape_invisible(text), columns - indent - 4):
            if used + display_width(word.rstrip()) > columns and used > indent + 2:
                used = indent + 2
                lines.append([("", " " * used)])
                word = word.lstrip()
            line = lines[-1]
            if line and line[-1][0] == css_class:
                line[-1] = (css_class, line[-1][1] + word)
            else:
                line.append((css_class, word))
            used += display_width(word)
    return lines


def _split_words(text: str, max_columns: int) -> Iterator[str]:
    for word in re.findall(r"\s*\S+\s*|\s+", text):
        if display_width(word) <= max_columns:
            yield word
        else:
            yield from chop_cells(word, max_columns)
