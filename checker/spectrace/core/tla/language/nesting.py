"""Refuses TLA+ that is nested too deeply for the parser.

The scanner of tree-sitter-tlaplus saves 3 bytes for each open list and 4 for each open proof in a
buffer of 1,024 bytes, and does not check its end.
"""

from __future__ import annotations

import re

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.nesting import MAX_NESTING
from spectrace.core.tla.language import errors
from spectrace.core.tla.language.text import STRING, Code
from spectrace.core.tla.semantics.terms import Location

MAX_LISTS = 200
MAX_PROOFS = 50
_TOKEN = re.compile(
    rf"""{STRING} | (?P<opening>[(\[{{⟨〈]|<<) | (?P<closing>[)\]}}⟩〉]|>>)
    | (?P<bullet>/\\|\\/|[∧∨])
    | (?P<step>(?P<keyword>PROOF\s+)?<(?P<level>\d{{1,9}}|[+*])>[\w.]*\s*) | (?P<end>\bQED\b)""",
    re.VERBOSE,
)
# The end of a text after which `/\` is no infix operator
_BEFORE_BULLET = re.compile(
    r"""( [^\w)\]}>⟩〉"'@′ℕℤℝ] | [^>]> | \\[a-zA-Z]+ | \[\] | \([-+./]\) | \(\\X\) | <[\d+*]+>\w*
    | \b(IF|THEN|ELSE|IN|CASE|ENABLED|UNCHANGED|SUBSET|UNION|DOMAIN|PROVE|SUFFICES|HAVE|TAKE|BY|USE
        |HIDE|ONLY|WITNESS|ASSUME|ASSUMPTION|AXIOM|THEOREM|LEMMA|PROPOSITION|COROLLARY) )\Z""",
    re.VERBOSE,
)
_LOOK_BACK = 16  # characters


def check_nesting(code: Code) -> None:
    """Raises SpecErrors."""
    text = code.data.decode()
    lists: list[tuple[int, int]] = []  # the column of each, and the number of brackets around it
    proofs: list[int] = []  # their levels
    brackets = level = previous = 0
    for token in _TOKEN.finditer(text):
        if token["opening"]:
            brackets += 1
        elif token["closing"]:
            brackets = max(0, brackets - 1)
            lists = [entry for entry in lists if entry[1] <= brackets]
        elif token["bullet"]:
            column = token.start() - text.rfind("\n", 0, token.start())
            before = text[previous : token.start()].rstrip()[-_LOOK_BACK:]
            if _BEFORE_BULLET.search(before):
                lists = [*(entry for entry in lists if entry[0] < column), (column, brackets)]
            previous = token.start()
        elif token["step"]:
            level = _read_level(token, proofs)
            if not proofs or level > proofs[-1]:
                proofs.append(level)
        elif token["end"]:
            proofs = [outer for outer in proofs if outer < level]
        if brackets > MAX_NESTING:
            raise _refuse(code, text, token, "brackets", MAX_NESTING)
        if len(lists) > MAX_LISTS:
            raise _refuse(code, text, token, "bulleted lists", MAX_LISTS)
        if len(proofs) > MAX_PROOFS:
            raise _refuse(code, text, token, "proofs", MAX_PROOFS)


def _read_level(step: re.Match[str], proofs: list[int]) -> int:
    if step["level"].isdecimal():
        return int(step["level"])
    begins_proof = step["level"] == "+" or step["keyword"] is not None
    return proofs[-1] + begins_proof if proofs else 0


def _refuse(code: Code, text: str, token: re.Match[str], what: str, limit: int) -> SpecErrors:
    *rows, line = text[: token.start()].encode().split(b"\n")
    start = len(rows), len(line)
    location = Location(code.source, code.span(start, start))
    return errors.too_deep(location, f"{what} are nested too deeply: the limit is {limit} levels")
