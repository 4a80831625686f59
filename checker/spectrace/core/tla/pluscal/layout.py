r"""TLA+ text of several lines, and operations on it that keep bulleted lists aligned.

In TLA+ columns have a meaning: the items of a list are the bullets `/\` or `\/` in one column, and
an item ends at the first token that is not to the right of its bullet. The PlusCal translator does
not parse the expressions of an algorithm, so it has to preserve their layout. A `Text` is therefore
moved as a block. Joining `ok == ` and a list of two lines indents the second line too:

    ok == /\ a
          /\ b

Replacing `x` by `x[self]` moves the rest of a line, so `substitute` also moves the later lines that
are aligned with it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from spectrace.core.tla.pluscal.tokens import TOKEN, Token

_BULLETS = ("/\\", "\\/", "\\land", "\\lor", "∧", "∨")


class Line(NamedTuple):
    text: str
    origin: int | None = None
    """The line of the algorithm that it comes from."""


Text = tuple[Line, ...]


def quote_tokens(tokens: Sequence[Token]) -> Text:
    """The text of an expression as it was laid out, without comments and without its margin."""
    if not tokens:
        return ()
    lines = dict.fromkeys(range(tokens[0].line, tokens[-1].line + 1), "")
    columns = [token.column for token in tokens]
    margin = min(columns)
    for token, column in zip(tokens, columns, strict=True):
        lines[token.line] = lines[token.line].ljust(column - margin) + token.text
    return tuple(Line(text, origin) for origin, text in lines.items())


def split_tokens(text: Text) -> list[str]:
    return [token for line in text for token in TOKEN.findall(line.text)]


def _to_text(part: Text | str) -> Text:
    return (Line(part),) if isinstance(part, str) else part


def join(*parts: Text | str) -> Text:
    """Puts each part, as a block, at the end of the last line so far."""
    lines = [Line("")]
    for part in filter(None, parts):
        first, *others = _to_text(part)
        last = lines.pop()
        margin = " " * len(last.text)
        lines.append(Line(last.text + first.text, last.origin or first.origin))
        lines += [Line(margin + line.text, line.origin) for line in others]
    return tuple(lines)


def stack(*parts: Text | str) -> Text:
    """Puts the parts below each other."""
    return tuple(line for part in parts for line in _to_text(part))


def bullets(bullet: str, items: Iterable[Text | str]) -> Text:
    return stack(*(join(f"{bullet} ", item) for item in items))


def conjoin(items: Iterable[Text | str]) -> Text:
    return bullets("/\\", items)


def attribute(text: Text, origin: int) -> Text:
    """Gives an origin to the lines that have none."""
    return tuple(Line(line.text, line.origin or origin) for line in text)


def fill(words: Iterable[str], separator: str, width: int, indent: int = 0) -> list[str]:
    """Joins words into lines of a width. Lines after the first are shorter by `indent`."""
    lines: list[str] = []
    for word in words:
        room = width - indent if len(lines) > 1 else width
        if lines and len(lines[-1] + separator + word) <= room:
            lines[-1] += separator + word
        else:
            lines.append(word)
    return lines


def list_names(names: Iterable[str], width: int) -> Text:
    """Lists one or more names with commas, in lines of about this width."""
    *lines, last = fill(names, ", ", width)
    return stack(*(f"{line}, " for line in lines), last)


def substitute(text: Text, replacements: Mapping[str, Text]) -> Text:
    r"""Replaces names, except the fields of records. Bound names are replaced like any others.

    A line moves to the right as far as the token above its start does. So it stays to the left of,
    below, or to the right of each bullet, as it was. Replacing `x` by `x[self]` moves the first
    bullet here by six columns, and so the second line too:

        x = 1 \/ /\ a        becomes        x[self] = 1 \/ /\ a
                 /\ b                                      /\ b
    """
    words = ["", *split_tokens(text), ""]  # padded, so that each token has two neighbours
    if replacements.keys().isdisjoint(words):
        return text
    result: list[Line] = []
    # For each line so far: the old column of a token → how far it has moved to the right. Only
    # tokens with which a later line may be aligned are entered.
    shifts: list[dict[int, int]] = []
    indents = [len(line.text) - len(line.text.lstrip()) for line in text]
    position = 0  # of the current token in `words`
    for number, line in enumerate(text, 1):
        end = indents[number - 1]  # the old column at which the previous token ends
        shift = _find_shift(shifts, end)
        shifts.append({})
        # No later line starts to the right of this column.
        last_start = max(indents[number:], default=-1)
        # The new text of this line. A replacement of several lines makes it several, too.
        written: Text = (Line(" " * (end + shift), line.origin),)
        for token in TOKEN.finditer(line.text):
            position += 1
            width = len(written[-1].text)
            # The new column keeps the old gap after the previous token.
            column = width + token.start() - end
            if token.start() <= last_start or (token[0] in _BULLETS and number < len(text)):
                # Later lines depend on it, so it must not move left after a shorter replacement.
                column = max(column, token.start() + shift)
                shift = shifts[-1][token.start()] = column - token.start()
            is_field = _is_field(words[position - 1], words[position + 1])
            new = token[0] if is_field else replacements.get(token[0], token[0])
            written = join(written, " " * (column - width), new)
            end = token.end()
        result += written
    return tuple(result)


def find_names(text: Text) -> set[str]:
    """The tokens that `substitute` could replace, except those with a prime."""
    words = ["", *split_tokens(text), ""]
    triples = zip(words, words[1:], words[2:], strict=False)
    return {
        word for before, word, after in triples if after != "'" and not _is_field(before, after)
    }


def _find_shift(shifts: list[dict[int, int]], column: int) -> int:
    """Returns how far a line that starts in this column must move.

    That is as far as the nearest token at or before the column has moved, in the last line above
    that has one.
    """
    for line in reversed(shifts):
        if starts := [start for start in line if start <= column]:
            return line[starts[-1]]
    return 0


def _is_field(before: str, after: str) -> bool:
    """Is a name between these two tokens a field, as in `r.f`, `[f |-> 1]` or `[f : S]`?"""
    return before == "." or (before in ("[", ",") and after in (":", "|->", "↦"))
