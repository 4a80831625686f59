"""The keywords of the spec language by their place, read from the rules of its grammar."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from itertools import pairwise

from spectrace.core.spec.language.parsing.lalr import parser
from spectrace.core.spec.language.syntax import MODALS

# The rules for whole lines, and for the parts that any line may have.
LINES = ("declaration", "_member", "statement", "stage", "_row", "event")
PARTS = ("expr", "flat", "postfix", "atom", "type")


@cache
def _read_words() -> dict[str, str]:
    """The word of each terminal that is a keyword, also if it is one only before a name."""
    found = (
        (x.name, re.fullmatch(r"([A-Za-z_]+)(?s:(?:\(\?=|\\b).*)?", x.pattern.value))
        for x in parser().terminals
    )
    return {name: match[1] for name, match in found if match} | {x.upper(): x for x in MODALS}


def list_all() -> set[str]:
    return set(_read_words().values())


def _expand(rule: str) -> list[list[str]]:
    return [[x.name for x in r.expansion] for r in parser().rules if r.origin.name == rule]


@cache
def list_keywords(rule: str, opening: bool = False) -> list[str]:
    """The keywords of a rule, without those of the lines and parts within it.

    opening: only those that can begin a line, which include the `else` after a block.
    """
    skipped = {*LINES, *(() if rule == "expr" else PARTS)} | ({"type"} - {rule})
    seen = {rule}

    def visit(name: str) -> Iterator[str]:
        for symbols in _expand(name):
            after_blocks = [y for x, y in pairwise(symbols) if x in ("block", "stages")]
            for symbol in [*symbols[:1], *after_blocks] if opening else symbols:
                if symbol in _read_words():
                    yield _read_words()[symbol]
                elif symbol not in skipped and symbol not in seen:
                    seen.add(symbol)
                    yield from visit(symbol)

    return sorted(set(visit(rule)))
