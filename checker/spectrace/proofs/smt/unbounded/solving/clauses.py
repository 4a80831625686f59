"""Turns formulas into universal clauses with triggers, for proofs by E-matching (../matching.py).

A *trigger* is a set of terms that mention all variables of a clause. The solver instantiates the
clause wherever it has terms of that form, and nowhere else. Existential variables become Skolem
functions, here called *witnesses*. For example:

    formula   forall n. leader(n) implies exists b. voted(n, b)
    clause    not leader(n) or voted(n, witness(n))
    trigger   leader(n)

A trigger cannot match arithmetic, and a variable may be no argument of any function. So the clauses
are rewritten first: a variable that an equation defines is replaced, and an index `i + c` is
shifted to be a variable. A variable that still occurs in no suitable term gets the trigger
`marked(x)`. This *marker* is a predicate without meaning, which is asserted of the Skolem constants
and of witnesses that are quorums, so that the variable is instantiated with just these.

Invariant: every model of a formula extends to a model of its clauses, by choosing the Skolem
functions and making the markers true everywhere. Triggers decide only which instances are tried.

`asserted` is the polarity of a formula, and is False if it is negated. So `f.is_forall() ==
asserted` says that a quantifier acts as a universal one, and `(kind == Z3_OP_AND) == asserted` that
a connective acts as a conjunction. A *quorum* is a value of a sort that stands for a family of
quorums of the spec. All formulas and terms are Z3 expressions.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations, permutations, product
from math import prod
from typing import Any, NamedTuple

import z3

from spectrace.proofs.smt.unbounded.terms.formula import (
    MARKED,
    applications,
    bound_sorts,
    fresh_const,
    instantiate,
    is_closed,
    mark,
    next_number,
    symbols,
)

MAX_CLAUSES = 64  # a disjunction that would give more is not multiplied out
MAX_TRIGGER_TERMS = 3  # larger triggers are used only if there is no other
MAX_TRIGGERS = 12  # of one clause
WITNESS = "witness "  # the prefix of Skolem functions


@dataclass(frozen=True)
class Clause:
    """For all values of the variables, one of the literals is true."""

    variables: tuple[Any, ...]  # constants that stand for the bound variables
    literals: tuple[Any, ...]

    @property
    def body(self) -> Any:
        return self.literals[0] if len(self.literals) == 1 else z3.Or(self.literals)

    def quantified(self) -> Any:
        """The clause as a formula with triggers."""
        if not self.variables:
            return self.body
        triggers = [z3.MultiPattern(*terms) for terms in _triggers(self)]
        return z3.ForAll(list(self.variables), self.body, patterns=triggers)


def clauses_of(f: Any, asserted: bool = True) -> list[Clause]:
    """The clauses of a formula, or of its negation."""
    return [_eliminate_idle(_eliminate_equalities(c)) for c in _split(f, asserted, ())]


def with_triggers(f: Any, asserted: bool = True) -> Any:
    """The formula or its negation, with Skolem constants, and clauses for its universal parts."""
    if z3.is_quantifier(f):
        if f.is_forall() == asserted:
            clauses = clauses_of(f, asserted)
            clauses += [shifted for clause in clauses for shifted in _shift(clause)]
            return z3.And([clause.quantified() for clause in clauses])
        witnesses = [fresh_const(sort, "witness") for sort in bound_sorts(f)]
        return z3.And(with_triggers(instantiate(f, witnesses), asserted), *map(mark, witnesses))
    f = _open_equivalence(f)
    kind = None if is_ground(f) else f.decl().kind()
    if kind == z3.Z3_OP_NOT:
        return with_triggers(f.arg(0), not asserted)
    if kind in (z3.Z3_OP_AND, z3.Z3_OP_OR):
        parts = [with_triggers(part, asserted) for part in f.children()]
        return z3.And(parts) if (kind == z3.Z3_OP_AND) == asserted else z3.Or(parts)
    return f if asserted else z3.Not(f)


def field_links(formulas: list[Any]) -> list[Any]:
    """Returns axioms that create a term for each number in a record, once another field has one.

    This is for records in sequences: a term for `log[i].value` brings one for `log[i].term`. Two
    records may differ in any one field, while the triggers name a certain one.
    """
    records: dict[str, dict[str, Any]] = {}
    for term in applications(formulas):
        # terms/state.py names the function for a field of the items like `var log[]:term`.
        sequence, is_field, field = term.decl().name().partition("[]:")
        if is_field:
            records.setdefault(sequence, {})[field] = term.decl()
    links = []
    for fields in records.values():
        for one, other in permutations(sorted(fields), 2):
            given = fields[one]
            domain = _domain(given)
            if fields[other].range() == z3.IntSort() and _domain(fields[other]) == domain:
                xs = [fresh_const(sort) for sort in domain]
                # A marker, whose only purpose is to have the new term as its argument.
                is_seen = z3.Function(f"{MARKED}field", z3.IntSort(), z3.BoolSort())
                links.append(z3.ForAll(xs, is_seen(fields[other](*xs)), patterns=[given(*xs)]))
    return links


def mark_identities(formulas: list[Any]) -> list[Any]:
    """Returns axioms that mark every term of an uninterpreted sort, and one more of each sort.

    The latter stands for "any node", which a proof may need although no formula names one.
    """
    functions = symbols(formulas)
    sorts = {x.name(): x for f in functions for x in _domain(f)}.values()
    functions = [*functions, *(z3.Function(f"any {sort.name()}", sort) for sort in sorts)]
    marks = []
    for f in functions:
        if f.range().kind() == z3.Z3_UNINTERPRETED_SORT:
            xs = [fresh_const(sort) for sort in _domain(f)]
            marks.append(z3.ForAll(xs, mark(f(*xs)), patterns=[f(*xs)]) if xs else mark(f()))
    return marks


def mark_numbers(formulas: list[Any]) -> list[Any]:
    """Returns markers for each integer constant, and for the value of each map at it.

    Numbered nodes are integers, and any of them may be the node that a proof has to look at. With
    `best: map Node -> Node` and a message's field `id`, this brings the terms `id` and `best(id)`.
    """
    numeric = [f for f in symbols(formulas) if f.range() == z3.IntSort()]
    constants = [f() for f in numeric if not f.arity()]
    maps = [f for f in numeric if _domain(f) == [z3.IntSort()]]
    return [mark(x) for x in (*constants, *(f(c) for f, c in product(maps, constants)))]


def _domain(function: Any) -> list[Any]:
    return [function.domain(i) for i in range(function.arity())]


def is_ground(f: Any) -> bool:
    """Is the formula free of quantifiers? Releases of Z3 that cannot tell at once get False."""
    return hasattr(z3, "Z3_is_ground") and bool(z3.Z3_is_ground(f.ctx_ref(), f.ast))


def _split(f: Any, asserted: bool, outer: tuple[Any, ...]) -> list[Clause]:
    """Returns the clauses of a formula that stands below the universal variables `outer`.

    Whatever is not split, such as a disjunction with too many clauses, becomes a single literal.
    """
    if z3.is_quantifier(f):
        return _split_quantifier(f, asserted, outer)
    f = _open_equivalence(f)
    kind = f.decl().kind()
    if kind == z3.Z3_OP_NOT:
        return _split(f.arg(0), not asserted, outer)
    if kind in (z3.Z3_OP_TRUE, z3.Z3_OP_FALSE):
        return [] if (kind == z3.Z3_OP_TRUE) == asserted else [Clause(outer, ())]
    if kind in (z3.Z3_OP_AND, z3.Z3_OP_OR):
        parts = [_split(part, asserted, outer) for part in f.children()]
        if (kind == z3.Z3_OP_AND) == asserted:
            return [clause for part in parts for clause in part]
        if prod(map(len, parts)) <= MAX_CLAUSES:
            return [_join(choice) for choice in product(*parts)]
    return [Clause(outer, (f if asserted else z3.Not(f),))]


def _open_equivalence(f: Any) -> Any:
    """Writes `a == b` as two implications if it has a quantifier, which needs one polarity."""
    if not (z3.is_eq(f) and z3.is_bool(f.arg(0))) or is_closed(f):
        return f
    a, b = f.children()
    return z3.And(z3.Or(z3.Not(a), b), z3.Or(z3.Not(b), a))


def _split_quantifier(f: Any, asserted: bool, outer: tuple[Any, ...]) -> list[Clause]:
    if f.is_forall() == asserted:
        variables = [fresh_const(sort) for sort in bound_sorts(f)]
        return _split(instantiate(f, variables), asserted, (*outer, *variables))
    # The quantifier acts as an existential one. Each of its variables becomes a Skolem function of
    # the outer variables that the formula mentions.
    arguments = _occurring(outer, [f])
    domain = [x.sort() for x in arguments]
    witnesses = [
        z3.Function(f"{WITNESS}{next_number()}", *domain, sort)(*arguments)
        for sort in bound_sorts(f)
    ]
    marks = [Clause(outer, (mark(x),)) for x in witnesses if _is_quorum(x)]
    return marks + _split(instantiate(f, witnesses), asserted, outer)


def _is_quorum(x: Any) -> bool:
    return bool(x.sort().name().startswith("quorum "))


def _join(clauses: tuple[Clause, ...]) -> Clause:
    """The disjunction of clauses that share only the enclosing variables."""
    variables = {x.get_id(): x for clause in clauses for x in clause.variables}
    literals = {x.get_id(): x for clause in clauses for x in clause.literals}
    return Clause(tuple(variables.values()), tuple(literals.values()))


def _occurring(variables: tuple[Any, ...], terms: list[Any]) -> list[Any]:
    present = {x.get_id() for x in applications(terms, functions=False)}
    return [x for x in variables if x.get_id() in present]


def _eliminate_equalities(clause: Clause) -> Clause:
    """Puts t for a variable x where a literal says x != t, and drops the unused variables.

    So `x != f(y) or p(x)` becomes `p(f(y))`. A sum such as `y + 1` is not put in if it has a
    variable, as a trigger cannot match arithmetic.
    """
    names = {x.get_id() for x in clause.variables}
    for literal in clause.literals:
        if not (z3.is_not(literal) and z3.is_eq(literal.arg(0))):
            continue
        sides = literal.arg(0).children()
        for x, term in (sides, sides[::-1]):
            if x.get_id() not in names:
                continue
            is_sum = z3.is_add(term) or z3.is_sub(term)
            # The term must not contain x itself, and a sum no variable at all.
            if not _occurring(clause.variables if is_sum else (x,), [term]):
                rest = [z3.substitute(y, (x, term)) for y in clause.literals if y is not literal]
                return _eliminate_equalities(Clause(clause.variables, tuple(rest)))
    return Clause(tuple(_occurring(clause.variables, list(clause.literals))), clause.literals)


def _eliminate_idle(clause: Clause) -> Clause:
    """Replaces an integer variable by its lower bound, if the clause only limits its range.

    Splitting `forall x. 0 <= x <= n implies p(x) and q` leaves the clause `x < 0 or x > n or q`,
    where no trigger would match x. With 0 for x, it needs none. The first limit that is a numeral
    is taken for the lower bound.
    """
    for x in filter(z3.is_int, clause.variables):
        limits = [
            _limit_of(x, literal) for literal in clause.literals if _occurring((x,), [literal])
        ]
        # x may occur only in one or two limits, as in `x < 0 or x > n or …`. The result is an
        # instance of the clause, so this is sound in any case.
        if len(limits) > 2 or any(limit is None for limit in limits):
            continue
        lowest = next((limit for limit in limits if z3.is_int_value(limit)), None)
        others = tuple(y for y in clause.variables if y is not x)
        if lowest is not None and not _occurring(clause.variables, limits):
            literals = tuple(z3.substitute(literal, (x, lowest)) for literal in clause.literals)
            return _eliminate_idle(Clause(others, literals))
    return clause


def _limit_of(x: Any, literal: Any) -> Any:
    """The other side, if the literal is a strict inequality with x on one side."""
    if not (z3.is_lt(literal) or z3.is_gt(literal)):
        return None
    left, right = literal.children()
    if left.eq(x):
        return right
    return left if right.eq(x) else None


def _shift(clause: Clause) -> Iterator[Clause]:
    """Yields a clause with x - c for a variable x, if it reads a sequence at x + c.

    So `log(i + 1) >= log(i)` gives `log(i) >= log(i - 1)`. The two are equivalent, but in the copy
    the first index is a variable, which a trigger can match. There is at most one copy for each
    variable.
    """
    for x in filter(z3.is_int, clause.variables):
        indices = [i for term in applications(clause.literals) for i in term.children()]
        for index in indices:
            if not (z3.is_add(index) or z3.is_sub(index)) or not _occurring((x,), [index]):
                continue
            offset = z3.simplify(index - x)
            if not _occurring(clause.variables, [offset]) and is_closed(offset):
                body = z3.substitute(clause.body, (x, x - offset))
                # The index has become `(x - c) + c`, which is replaced by x.
                shifted = z3.substitute(index, (x, x - offset))
                body = z3.substitute(body, (shifted, x))
                literals = body.children() if z3.is_or(body) else [body]
                yield Clause(clause.variables, tuple(literals))
                break


def _triggers(clause: Clause) -> list[list[Any]]:
    """Returns the triggers of a clause: small sets of terms that mention all its variables.

    A *premise* is an application `r(x)` for which the clause has the literal `not r(x)`. Each
    trigger has all premises, as an instance is of no use until these can be true. To them it adds a
    minimal choice of other terms for the remaining variables, and markers for those that occur in
    no matchable term. So `not r(x) or f(x, y) = g(y)` has the triggers `r(x), f(x, y)` and
    `r(x), g(y)`.
    """
    terms = _MatchableTerms(clause).found
    negated = [x.arg(0) for x in clause.literals if z3.is_not(x) and x.arg(0) in terms]
    # Matching does not know all equalities between integers, so it could miss a premise whose
    # argument is a compound integer term, such as `r(f(x))`. Such a premise is not required.
    premises = [x for x in negated if not any(map(_is_computed_integer, x.children()))]
    # The variables, by id, that the premises bind, and those that any term can bind.
    given = frozenset[int]().union(*(terms[premise] for premise in premises))
    matchable = frozenset[int]().union(*terms.values())
    marks = [mark(x) for x in clause.variables if x.get_id() not in matchable]
    others = [term for term in terms if not terms[term] <= given]

    def covers(choice: tuple[Any, ...]) -> bool:
        return matchable == given.union(*(terms[term] for term in choice))

    # The minimal choices, the smallest first, with up to one term more than the first has.
    choices: list[tuple[Any, ...]] = []
    for size in range(len(matchable - given) + 1):
        if choices and size > min(len(choices[0]) + 1, MAX_TRIGGER_TERMS):
            break
        for choice in filter(covers, combinations(others, size)):
            if not choice or not any(map(covers, combinations(choice, size - 1))):
                choices.append(choice)
    triggers = [[*premises, *choice, *marks] for choice in choices[:MAX_TRIGGERS]]
    # If every choice needs a relation that the clause concludes, there may be no term for it yet.
    # So one more trigger has markers in its place.
    if premises and choices and all(any(map(z3.is_bool, choice)) for choice in choices):
        triggers.append(
            [*premises, *(mark(x) for x in clause.variables if x.get_id() not in given)]
        )
    return triggers


def _is_computed_integer(term: Any) -> bool:
    return bool(z3.is_int(term) and term.num_args())


class _TermInfo(NamedTuple):
    """What decides whether a term can be in a trigger."""

    is_matchable: bool  # no operator is applied to a variable
    variables: frozenset[int]  # by id
    witnessed: frozenset[int] = frozenset()  # those that are arguments of a witness


class _MatchableTerms:
    """Finds the applications in a clause that can be in a trigger."""

    def __init__(self, clause: Clause) -> None:
        self.found: dict[Any, frozenset[int]] = {}  # each with the ids of its variables
        ids = [x.get_id() for x in clause.variables]
        self._seen = {key: _TermInfo(True, frozenset([key])) for key in ids}
        for literal in clause.literals:
            self._visit(literal)

    def _visit(self, term: Any) -> _TermInfo:
        key = term.get_id()
        if key not in self._seen:
            is_quantifier = z3.is_quantifier(term)
            self._seen[key] = _TermInfo(False, frozenset()) if is_quantifier else self._add(term)
        return self._seen[key]

    def _add(self, term: Any) -> _TermInfo:
        parts = [self._visit(part) for part in term.children()]
        variables = frozenset[int]().union(*(part.variables for part in parts))
        witnessed = frozenset[int]().union(*(part.witnessed for part in parts))
        is_matchable = all(part.is_matchable for part in parts)
        function = term.decl()
        # A built-in operator may occur in a trigger only without variables, as a literal value or
        # as integer arithmetic. A witness may occur in one, but is not itself a term of a trigger.
        if function.kind() != z3.Z3_OP_UNINTERPRETED:
            is_arithmetic = z3.is_int(term) and function.kind() != z3.Z3_OP_ITE
            is_matchable &= not variables and (is_arithmetic or not parts)
        elif function.name().startswith(WITNESS):
            witnessed = variables
        # A term needs a variable that is not an argument of a witness. One like `p(witness(x))`
        # comes only from instances of this clause, so it could never trigger the first of them.
        elif is_matchable and variables > witnessed:
            self.found[term] = variables
        return _TermInfo(is_matchable, variables, witnessed)
