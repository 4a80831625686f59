"""Refuses TLA+ that is nested too deeply for the parser.

The scanner of tree-sitter-tlaplus saves 3 bytes for each open list and 4 for each open proof in a
buffer of 1,024 bytes, and does not check its end. So the depth is estimated from the tokens before
the parser runs, and the limits keep it within 800 bytes.

A *list* is a conjunction or disjunction whose operators, its *bullets*, are aligned in a column.
Such an operator may open a list only where no operand precedes it, as after `==` or THEN. A list
within another is further to the right, so no more lists are open than there are columns of bullets.
"""

from __future__ import annotations

import re

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.nesting import MAX_NESTING
from spectrace.core.tla.language import errors
from spectrace.core.tla.language.text import STRING, Code, may_open_list
from spectrace.core.tla.semantics.terms import Location

MAX_LISTS = 200
MAX_PROOFS = 50
_TOKEN = compile_on_use(
    rf"""{STRING} | (?P<opening>[(\[{{⟨〈]|<<) | (?P<closing>[)\]}}⟩〉]|>>)
    | (?P<bullet>/\\|\\/|[∧∨])
    | (?P<keyword>PROOF) | <(?P<level>\d+|[+*])>[\w.]*\s*(?P<end>QED\b)?""",
    re.VERBOSE,
)
# What may begin a bracket, a list and a step of a proof, with the limit for each
_STARTS = (
    (("(", "[", "{", "⟨", "〈", "<<"), MAX_NESTING),
    (("/\\", "\\/", "∧", "∨"), MAX_LISTS),
    ([f"<{level}" for level in "0123456789+*"], MAX_PROOFS),
)
_MOST_DIGITS = 9  # of a level that the scanner reads correctly


def check_nesting(code: Code) -> bytes | None:
    """Raises SpecErrors if the code is nested too deeply for the parser.

    Usually it returns None. But after a syntax error, the scanner may take any bullet for the start
    of a list. If that could be too many, this returns the text with other operators for the
    bullets. The caller must parse that first, to find syntax errors without opening a list.
    """
    text = code.data.decode()
    # Most texts do not even contain enough opening tokens to exceed a limit.
    if all(sum(map(text.count, starts)) <= limit for starts, limit in _STARTS):
        return None  # compiling the patterns would take longer than parsing
    lists: list[tuple[int, int]] = []  # the column of each, and the number of brackets around it
    proofs: list[int] = []  # their levels
    columns: set[int] = set()
    flat: list[str] = []  # pieces of the text with `~` and `&&` for bullets, which open no list
    brackets = previous = 0
    has_keyword = False
    for token in _TOKEN.finditer(text):
        if token["opening"]:
            brackets += 1
        elif token["closing"]:
            brackets = max(0, brackets - 1)
            lists = [entry for entry in lists if entry[1] <= brackets]
        elif token["bullet"]:
            column = token.start() - text.rfind("\n", 0, token.start())
            columns.add(column)
            before = text[previous : token.start()]
            is_first = may_open_list(before)
            if is_first:
                # A list in this column ends those in the same column or to its right.
                lists = [*(entry for entry in lists if entry[0] < column), (column, brackets)]
            flat += [before, ("~" if is_first else "&&").ljust(len(token[0].encode()))]
            previous = token.end()
        elif token["keyword"]:
            has_keyword = True
        elif token["level"]:
            level = _read_level(token["level"], proofs, has_keyword)
            has_keyword = False
            # QED ends the proof of its level, and the deeper ones.
            proofs = [x for x in proofs if x < level] if token["end"] else sorted({*proofs, level})
        if brackets > MAX_NESTING:
            raise _refuse(code, text, token, "brackets", MAX_NESTING)
        if len(lists) > MAX_LISTS:
            raise _refuse(code, text, token, "bulleted lists", MAX_LISTS)
        if len(proofs) > MAX_PROOFS:
            raise _refuse(code, text, token, "proofs", MAX_PROOFS)
    return "".join([*flat, text[previous:]]).encode() if len(columns) > MAX_LISTS else None


def _read_level(level: str, proofs: list[int], has_keyword: bool) -> int:
    """The level of a proof step. `<+>` begins a deeper proof, and `<*>` does so after PROOF."""
    if level.isdecimal() and len(level) <= _MOST_DIGITS:
        return int(level)
    begins_proof = level != "*" or has_keyword
    return proofs[-1] + begins_proof if proofs else 0


def _refuse(code: Code, text: str, token: re.Match[str], what: str, limit: int) -> SpecErrors:
    *rows, line = text[: token.start()].encode().split(b"\n")
    start = len(rows), len(line)
    location = Location(code.source, code.span(start, start))
    return errors.too_deep(location, f"{what} are nested too deeply: the limit is {limit} levels")
