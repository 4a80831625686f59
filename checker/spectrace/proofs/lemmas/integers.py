"""Handles the variables of found lemmas that range over all integers.

A spec cannot quantify over `int`, only over a set. So when a clause is written as a lemma, such a
variable takes its set from a premise (a negated literal): `i < n implies …` is written
`forall i in range(0, n). …`. Premises are recognised by their text, in which `$0`, `$1`, … are the
variables of the clause.

For any other, the lemma says `forall n: int` until the search has ended; domains.py then finds it a
set. To get that past the type checker, `with_stand_in` in patterns.py
replaces `int` by a range with a conspicuous bound, and `without_stand_in` here opens that range
again in the typed expression.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from spectrace.core.interface.spec import LOWER_PREFIX, UPPER_PREFIX, ListedSize, ir, rewrite, types
from spectrace.proofs.lemmas.atoms import Atom, Expression, Literal
from spectrace.proofs.lemmas.clauses import Clause
from spectrace.proofs.lemmas.patterns import (
    ANY_INT,
    STAND_IN,
)

SLOT = r"\$(?P<slot>\d)"
TERM = r"(?P<term>[^ ]+)"
MESSAGE = re.compile(r"sent |\w*\(.*\) in [^ ]+$")
# The premises that give an integer a set, the preferred ones first. Each entry has a regex for the
# text of the atom, the truth that the premise gives the atom, a format for the set, and whether the
# set says all of the premise, which can then be left out.
PREMISES = (
    (rf"{SLOT} in {TERM}", True, "{}", True),
    (rf"\({SLOT} in {TERM} and .*", True, "{}", False),
    (rf"\([^ ]+ in [^ ]+ and {SLOT} in {TERM} and .*", True, "{}", False),
    (rf"\({SLOT} - 1 in indices\({TERM}\) and .*", True, "1..len({})", False),
    (rf"\(\$\d in indices\({TERM}\) and (?P=term)\[\$\d\] == {SLOT}\)", True, "elems({})", False),
    (rf"{TERM} > {SLOT}", True, "range(0, {})", True),
    (rf"{TERM} < {SLOT}", False, "0..{}", True),
)
# The capacities up to which an instance lists sequences, and the numbers inside a collection.
ANY_LENGTH = "any seq"
INNER_INT = "inner int"


def find_domains(clause: Clause, atoms: Sequence[Atom]) -> dict[int, tuple[str, Literal | None]]:
    """Returns the text of a set for each integer variable that has one, by the variable's number.

    Each set comes with the literal that it replaces, or None. A slot in its text is a variable of
    the clause.
    """
    found = [entry for literal in clause.literals for entry in _read_premise(literal, atoms)]
    # A range from 0 would leave out the messages with negative numbers, which a proof must exclude.
    sent = {
        v
        for atom, variables, sign in clause.literals
        if not sign and _is_message(atoms[atom])
        for v in variables
    }
    found = [x for x in found if x[1] not in sent or not x[2].startswith(("range(0", "0.."))]
    domains: dict[int, tuple[str, Literal | None]] = {}
    for _, variable, text, literal in sorted(found, key=lambda entry: entry[0]):
        used = [clause.types[int(slot)] for slot in re.findall(r"\$(\d)", text)]
        # A set that mentions an integer variable is not used. Of the others, the best rank wins.
        if clause.types[variable] == ANY_INT and ANY_INT not in used:
            domains.setdefault(variable, (text, literal))
    return domains


def _is_message(atom: Atom) -> bool:
    return isinstance(atom.meaning, Expression) and bool(MESSAGE.match(atom.meaning.pattern.text))


def _read_premise(
    literal: Literal, atoms: Sequence[Atom]
) -> Iterator[tuple[int, int, str, Literal | None]]:
    """Yields the sets that a literal offers, as (rank, variable, set as text, replaced literal)."""
    atom, variables, sign = literal
    meaning = atoms[atom].meaning
    if isinstance(meaning, Expression):
        text = meaning.pattern.fill(f"${variable}" for variable in variables)
        for rank, (form, truth, domain, is_whole) in enumerate(PREMISES):
            # A premise is the negation of its literal.
            if truth != sign and (match := re.fullmatch(form, text)):
                replaced = literal if is_whole and len(variables) == len(set(variables)) else None
                yield rank, int(match["slot"]), domain.format(match["term"]), replaced


def can_be_written(clause: Clause, atoms: Sequence[Atom]) -> bool:
    """Has each integer variable a set?"""
    count = clause.types.count(ANY_INT)
    return not count or count == len(find_domains(clause, atoms))


def open_type(t: types.Type, name: str = ANY_INT) -> types.Type:
    """The type without the sizes that `with_stand_in` has added."""
    if isinstance(t, types.Int) and t.hi == STAND_IN:
        ends = (LOWER_PREFIX, UPPER_PREFIX)
        least, most = (ListedSize(types.INT, end + name) for end in ends)
        return types.Int(least if t.lo == -STAND_IN else t.lo, most)
    if isinstance(t, types.Seq) and t.cap == STAND_IN:
        t = replace(t, cap=ListedSize(types.INT, ANY_LENGTH))
    return types.rebuild(t, lambda part: open_type(part, INNER_INT))


def without_stand_in(expr: ir.Expr) -> ir.Expr:
    """The formula with `open_type` applied to its variables."""

    def widen(e: ir.Expr) -> ir.Expr:
        if isinstance(e, ir.Apply) and e.op == "all":
            return replace(e, type=types.Set(open_type(e.attr)), attr=open_type(e.attr))
        return replace(e, type=open_type(e.type)) if isinstance(e, ir.Local) else e

    return rewrite(expr, widen)


def has_idle_number(clause: Clause, atoms: Sequence[Atom]) -> bool:
    """Does an `int` variable occur only in one comparison?

    Such a clause only says where the sampled numbers end.
    """
    for variable in (v for v, kind in enumerate(clause.types) if kind == ANY_INT):
        uses = [atoms[atom].meaning for atom, used, _ in clause.literals if variable in used]
        if len(uses) == 1 and isinstance(uses[0], Expression):
            pattern = uses[0].pattern
            if not pattern.guard and " in " not in pattern.text:
                return True
    return False
