r"""Finds the lines of a module where the translation of its PlusCal algorithm belongs.

They lie between two comments, the *markers* `\* BEGIN TRANSLATION` and `\* END TRANSLATION`. In a
file without markers, the translation goes below the comment that contains the algorithm.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterable
from typing import NamedTuple

from spectrace.core.base.source import Source
from spectrace.core.tla.language import errors
from spectrace.core.tla.language.text import STRING, locate_offset, skip_comment

BEGIN = re.compile(r"BEGIN[ \t]*TRANSLATION")
END = re.compile(r"END[ \t]*TRANSLATION")
TRANSLATION_SUM = re.compile(rf'{BEGIN.pattern}.*(?i:ch(?:ec)?ksum\(tla\+?\)) *= *"(\w*)"')
_COMMENT_OR_STRING = re.compile(rf"{STRING}|\\\*.*|\(\*")


class Gap(NamedTuple):
    """The place of a translation in a file: it is, or will replace, `lines[start:end]`."""

    start: int
    end: int
    has_markers: bool


def sum_translation(lines: Iterable[str]) -> str:
    """The checksum in a marker, by which tools notice that a translation was edited."""
    return f"{zlib.crc32(''.join(lines).encode(errors='replace')):x}"


def find_markers(source: Source, start: int, end: int) -> Gap | None:
    """The lines between the markers in a part of the text. Raises SpecErrors if one is missing."""
    text = source.text
    opening = BEGIN.search(text, start, end)
    if opening is None:
        return None
    first = text.count("\n", 0, opening.start()) + 1
    for number in range(first, text.count("\n", 0, end) + 1):
        if END.search(source.lines[number]):
            return Gap(first, number, has_markers=True)
    location = locate_offset(source, *opening.span())
    hint = "add a line `\\* END TRANSLATION`"
    raise errors.error(errors.SYNTAX, "this translation has no end", location, hint)


def _find_comment_end(source: Source, start: int, inside: int) -> int | None:
    """The end of the `(* ... *)` around the offset `inside`, in the module at `start`."""
    position = start
    while token := _COMMENT_OR_STRING.search(source.text, position, inside):
        position = skip_comment(source, token.start()) if token[0] == "(*" else token.end()
        if position > inside:
            return position
    return None


def find_gap(source: Source, start: int, end: int, algorithm: int) -> Gap:
    """Where a translation belongs: between the markers, or else below the algorithm's comment.

    start, end: the offsets of the module. algorithm: that of `--algorithm`. Raises SpecErrors.
    """
    if markers := find_markers(source, start, end):
        return markers
    after = _find_comment_end(source, start, algorithm) if algorithm < end else None
    if after is None:
        message = "this algorithm is in no comment of the module"
        hint = "put it between `(*` and `*)`"
        location = locate_offset(source, algorithm, algorithm + 2)
        raise errors.error(errors.SYNTAX, message, location, hint)
    location = locate_offset(source, after - 2, after)
    rest = source.text[after:].partition("\n")[0].strip()
    if rest and not rest.startswith("\\*"):
        message = "text follows the comment with the algorithm in the same line"
        raise errors.error(errors.SYNTAX, message, location, "the translation belongs between them")
    return Gap(location.span.line, location.span.line, has_markers=False)
