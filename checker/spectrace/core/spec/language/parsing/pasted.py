"""Normalizes characters that web pages, PDFs, chats and word processors put into pasted text.

All line ends become newlines. Outside of strings and comments, look-alikes (Unicode spaces, curly
quotes, long dashes) become their ASCII forms, and invisible characters are dropped. A tab is an
error, as its width is ambiguous, and so is an unusual line end between a comment and code.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.source import (
    HIDDEN_CODE,
    Source,
    Span,
    find_hiding_break,
    find_unusual_break,
)

BLANKS = "\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000"
INVISIBLE = "\u00ad\u180e\u200b-\u200f\u202a-\u202e\u2060-\u2064\ufe00-\ufe0f\ufeff"
DASHES = "\u2010-\u2015\u2212\ufe58\ufe63\uff0d"
# the look-alikes are intentional
DOUBLE_QUOTES = "“”„‟«»″＂"
SINGLE_QUOTES = "‘’‚‛′´＇"
# These two patterns are not compiled here: that takes long, and few texts need them. In PASTED, the
# group `kept` matches the strings and comments, which stay as they are.
# A page break beside a newline begins no further line, so that lines count as in an editor.
LINE_ENDS = "\x0c?(?:\r\n?|\n)\x0c?|[\x0b\x0c\x85\u2028\u2029]"
PASTED = (
    f'(?P<kept>"[^"\n]*"|#[^\n]*)'
    f'|[{DOUBLE_QUOTES}](?P<text>[^"{DOUBLE_QUOTES}\n]*)[{DOUBLE_QUOTES}]'
    f"|(?P<blank>[{BLANKS}])|(?P<unseen>[{INVISIBLE}])"
    f"|(?P<dash>[{DASHES}])|(?P<prime>[{SINGLE_QUOTES}])"
)
# Mathematical signs are not replaced. They are errors, whose hints suggest these spellings.
SIGNS = {
    "≤": "<=",
    "≥": ">=",
    "≠": "!=",
    "∧": "and",
    "∨": "or",
    "¬": "not",
    "∈": "in",
    "∉": "not in",
    "∀": "forall",
    "∃": "exists",
    "⊆": "subset",
    "∪": "|",
    "∩": "&",
    "∅": "{}",
    "⇒": "implies",
    "→": "->",
    "×": "*",
    "÷": "//",
    "…": "..",
    "≔": ":=",
}


def normalize(source: Source) -> Source:
    """The normalized text; the same object if nothing changes."""
    text = source.text
    if text.isascii() and "\r" not in text and "\x0b" not in text and "\x0c" not in text:
        return source
    text = re.sub(PASTED, replacement, re.sub(LINE_ENDS, end_lines(text), text))
    return source if text == source.text else Source(source.name, text, is_stored=source.is_stored)


def end_lines(text: str) -> Callable[[re.Match[str]], str]:
    """The replacement for the matches of LINE_ENDS. One that hides code stays, to be reported."""
    hiding = find_hiding_break(text, "#", '"[^"\n]*"')
    return lambda found: found[0] if found.start() == hiding else "\n"


def replacement(found: re.Match[str]) -> str:
    """The replacement for a match of PASTED."""
    match found.lastgroup:
        case "kept":
            return found.group(0)
        case "text":
            return f'"{found.group("text")}"'
    return {"blank": " ", "unseen": "", "dash": "-", "prime": "'"}[found.lastgroup or ""]


def describe_character(char: str) -> tuple[str, str | None]:
    """Describes a character that the language does not use, and suggests a replacement."""
    if char.isascii() and char.isprintable():
        return f"`{char}`", None
    name = unicodedata.name(char, f"U+{ord(char):04X}").lower()
    plain = unicodedata.normalize("NFKC", char)
    sign = SIGNS.get(char) or (plain if plain != char and plain.isascii() else None)
    return (
        f"`{char}` ({name})" if char.isprintable() else f"U+{ord(char):04X}",
        f"here it is `{sign}`" if sign else None,
    )


def without_tabs(source: Source) -> tuple[Source, list[Diagnostic]]:
    """The text with blanks for tabs, and errors for the first and for a remaining line end."""
    errors = []
    if (offset := find_unusual_break(source.text)) is not None:
        message, hint = HIDDEN_CODE
        errors.append(Diagnostic("E102", message, source.span_at(offset), source, hint=hint))
    if "\t" not in source.text:
        return source, errors
    number, line = next((n, x) for n, x in enumerate(source.lines, 1) if "\t" in x)
    column = line.index("\t") + 1
    more = sum("\t" in x for x in source.lines) - 1
    message = "a tab" + (f" (and in {more} more line{'s' * (more > 1)})" if more else "")
    at = Span(number, column, number, column + 1)
    hint = "set the editor to indent with 4 spaces"
    errors.append(Diagnostic("E101", message, at, source, "spaces", hint))
    return Source(source.name, source.text.expandtabs(4)), errors
