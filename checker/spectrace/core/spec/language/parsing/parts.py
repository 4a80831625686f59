"""Incremental parsing for editors: only the declarations that changed are parsed again.

The language server parses a spec after every edit. So the text is split into chunks, one for each
top-level declaration, and their trees are cached by their text. If an edit only moves a
declaration, its tree is copied with shifted line numbers. A chunk with a syntax error goes through
the error recovery of recover.py.
"""

from __future__ import annotations

from functools import lru_cache

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.source import Source
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.parsing.parse import Parsed, list_ambiguities, parse_all
from spectrace.core.spec.language.parsing.pasted import normalize, without_tabs
from spectrace.core.spec.language.parsing.recover import Chunk, chunks
from spectrace.core.spec.language.parsing.tables import CleanParse, parse_cleanly
from spectrace.core.spec.language.syntax.trees import shift_lines

CACHE_SIZE = 4096  # in declarations
MAX_BROKEN = 5  # with this many broken declarations, parse the text as a whole


def parse_parts(source: Source) -> Parsed:
    """Like `parse_all`, but with a cache of declarations."""
    cleaned, tab_errors = without_tabs(normalize(source))
    decls = list[s.Decl]()
    notes = list[Diagnostic]()
    problems = list[Diagnostic]()
    unparsed_names = set[str]()
    broken = 0
    for start, lines in chunks(cleaned.text):
        part = _part(start, "\n".join(lines))
        if part:
            tree, tree_notes = part
            decls += tree.decls
            notes += list_ambiguities(tree_notes, cleaned)
            continue
        broken += 1
        if broken >= MAX_BROKEN:
            return parse_all(source)
        chunk = Chunk(cleaned, start, lines)
        decls += chunk.read()
        problems += chunk.diagnostics
        unparsed_names |= chunk.unparsed_names
    return Parsed(
        s.File(s.NOWHERE, decls),
        tab_errors + problems,
        frozenset(unparsed_names),
        cleaned,
        () if broken else tuple(notes),
    )


@lru_cache(maxsize=CACHE_SIZE)
def _part(start: int, text: str) -> CleanParse | None:
    """Parses a chunk that begins at line `start`; None if it has an error."""
    line, parsed = _first_parse(text, start)
    return parsed if line == start else shift_lines(parsed, start - line)


# by text: the line at which it was first parsed, and the result
FIRST_PARSES: dict[str, tuple[int, CleanParse | None]] = {}


def _first_parse(text: str, start: int) -> tuple[int, CleanParse | None]:
    parsed = FIRST_PARSES.get(text)
    if parsed is None:
        if len(FIRST_PARSES) >= CACHE_SIZE:
            FIRST_PARSES.clear()
        parsed = FIRST_PARSES[text] = start, parse_cleanly(text, start)
    return parsed
