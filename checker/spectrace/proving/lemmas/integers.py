"""Variables of lemmas that range over all integers.

A spec cannot quantify over `int`, only over a set. So such a variable takes its set from a premise
of the clause: `i < n implies …` is written `forall i in range(0, n). …`. No set has the numbers in
the messages that were sent. For these the lemma says `forall n: int`, which only the search reads.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from spectrace.proving.lemmas.atoms import STAND_IN, Atom, Expression, Literal
from spectrace.proving.lemmas.clauses import Clause
from spectrace.proving.lemmas.vocabulary import ANY_INT
from spectrace.spec.typed import ir, types
from spectrace.spec.typed.capacities import LOWER_PREFIX, UPPER_PREFIX, ListedSize
from spectrace.spec.typed.traversal import rewrite

SLOT = r"\$(?P<slot>\d)"
TERM = r"(?P<term>[^ ]+)"
# The text of an atom and its truth in a premise; the set, and whether that says all of the premise.
PREMISES = (
    (rf"{SLOT} in {TERM}", True, "{}", True),
    (rf"\({SLOT} in {TERM} and .*", True, "{}", False),
    (rf"\({SLOT} - 1 in indices\({TERM}\) and .*", True, "1..len({})", False),
    (rf"\(\$\d in indices\({TERM}\) and (?P=term)\[\$\d\] == {SLOT}\)", True, "elems({})", False),
    (rf"{TERM} > {SLOT}", True, "range(0, {})", True),
    (rf"{TERM} < {SLOT}", False, "0..{}", True),
)
OVER_ANY_INT = re.compile(rf": {ANY_INT}\b")


def find_domains(clause: Clause, atoms: Sequence[Atom]) -> dict[int, tuple[str, Literal | None]]:
    """The set of each integer variable that has one, and the literal that this replaces, if any.

    A slot in the text of a set is a variable of the clause.
    """
    found = [entry for literal in clause.literals for entry in _read_premise(literal, atoms)]
    domains: dict[int, tuple[str, Literal | None]] = {}
    for _, variable, text, literal in sorted(found, key=lambda entry: entry[0]):
        used = [clause.types[int(slot)] for slot in re.findall(r"\$(\d)", text)]
        if clause.types[variable] == ANY_INT and ANY_INT not in used:
            domains.setdefault(variable, (text, literal))
    return domains


def _read_premise(
    literal: Literal, atoms: Sequence[Atom]
) -> Iterator[tuple[int, int, str, Literal | None]]:
    atom, variables, sign = literal
    meaning = atoms[atom].meaning
    if isinstance(meaning, Expression):
        text = meaning.pattern.fill(f"${variable}" for variable in variables)
        for rank, (form, truth, domain, is_whole) in enumerate(PREMISES):
            if truth != sign and (match := re.fullmatch(form, text)):
                replaced = literal if is_whole and len(variables) == len(set(variables)) else None
                yield rank, int(match["slot"]), domain.format(match["term"]), replaced


def can_be_written(clause: Clause, atoms: Sequence[Atom]) -> bool:
    """Has each integer variable a set?"""
    count = clause.types.count(ANY_INT)
    return not count or count == len(find_domains(clause, atoms))


def with_stand_in(lemma: str) -> str:
    """The lemma with a range in place of `int`, so that it can be read."""
    return OVER_ANY_INT.sub(f": {STAND_IN}", lemma)


def without_stand_in(expr: ir.Expr) -> ir.Expr:
    """The formula with `int` in place of that range."""
    least, most = (ListedSize(types.INT, end + ANY_INT) for end in (LOWER_PREFIX, UPPER_PREFIX))
    any_int = types.Int(least, most)

    def widen(e: ir.Expr) -> ir.Expr:
        if isinstance(e, ir.Local) and types.show(e.type) == STAND_IN:
            return replace(e, type=any_int)
        if isinstance(e, ir.Apply) and e.op == "all" and types.show(e.attr) == STAND_IN:
            return replace(e, type=types.Set(any_int), attr=any_int)
        return e

    return rewrite(expr, widen)
