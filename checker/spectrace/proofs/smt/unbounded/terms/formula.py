"""The formulas of a proof for any size, which have one Z3 term for each polarity.

A position is positive if the formula there is asserted, and negative if it is negated. If the
ballot of a node is a relation, "P holds of the ballot" can be written with either quantifier:

    pos   forall x. x is the ballot implies P(x)
    neg   exists x. x is the ballot and P(x)

The solver does better with universal quantifiers, and the negation of the second form is one too.
The connectives here build both terms, with `negation` exchanging them, and fold constants. The end
of the file has helpers for plain Z3 terms, such as Skolemisation.

Those helpers take the polarity as `asserted`, which is False below an odd number of negations. A
negated `forall` is existential, so `f.is_exists() == asserted` tests whether a quantifier acts as
an existential one. A parameter of type `Any` is a Z3 object. For speed, some functions use Z3's C
interface (../../direct.py), where `term.ast` is the handle of a term, and `.value` its address.

Invariant: in every state of the protocol, at all sizes, `pos` and `neg` are equivalent.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import count, product
from math import prod
from typing import Any

import z3

from spectrace.core.interface.runtime import dataclass
from spectrace.proofs.smt import direct
from spectrace.proofs.smt.direct import C_CONTEXT, CONTEXT


@dataclass(frozen=True, eq=False)
class Formula:
    """A formula, as two equivalent Z3 terms."""

    pos: Any  # for positive positions
    neg: Any  # for negative positions

    @property
    def plain(self) -> bool:
        """Whether both polarities have the same encoding."""
        return self.pos is self.neg


def lift(f: Any) -> Formula:
    """A Z3 term as a formula, with the same encoding for both polarities."""
    return Formula(f, f)


TRUE = lift(z3.BoolVal(True))
FALSE = lift(z3.BoolVal(False))


# Z3 shares equal terms, so comparing addresses suffices
_TRUE = TRUE.pos.ast.value
_FALSE = FALSE.pos.ast.value


def is_true(f: Formula) -> bool:
    return bool(f.pos.ast.value == _TRUE and f.neg.ast.value == _TRUE)


def is_false(f: Formula) -> bool:
    return bool(f.pos.ast.value == _FALSE and f.neg.ast.value == _FALSE)


def _and(*fs: Any) -> Any:
    return direct.connect(z3.Z3_mk_and, fs)


def _or(*fs: Any) -> Any:
    return direct.connect(z3.Z3_mk_or, fs)


def _not(f: Any) -> Any:
    return direct.boolean(z3.Z3_mk_not, f.ast)


def kind_of(f: Any) -> int | None:
    """The operator of a term; None for a quantifier or a bound variable."""
    if z3.Z3_get_ast_kind(C_CONTEXT, f.ast) in (z3.Z3_APP_AST, z3.Z3_NUMERAL_AST):
        return direct.operator(f.ast)
    return None


def operands(f: Any) -> list[Any]:
    """The parts of a conjunction or disjunction."""
    return [direct.formula(part) for part in direct.arguments(f.ast)]


JUNCTORS: dict[int | None, Callable[..., Any]] = {z3.Z3_OP_AND: _and, z3.Z3_OP_OR: _or}


def _map(f: Callable[..., Any], *fs: Formula) -> Formula:
    """Applies a Z3 operator to the `pos` terms, and to the `neg` terms.

    The operator must keep the polarity of its operands, as `and`, `or` and quantifiers do.
    """
    pos = f(*(x.pos for x in fs))
    return lift(pos) if all(x.plain for x in fs) else Formula(pos, f(*(x.neg for x in fs)))


def negation(f: Formula) -> Formula:
    if is_true(f):
        return FALSE
    if is_false(f):
        return TRUE
    return lift(_not(f.pos)) if f.plain else Formula(_not(f.neg), _not(f.pos))


def all_of(fs: Iterable[Formula]) -> Formula:
    kept = [f for f in fs if not is_true(f)]
    if any(is_false(f) for f in kept):
        return FALSE
    if not kept:
        return TRUE
    return kept[0] if len(kept) == 1 else _map(_and, *kept)


def any_of(fs: Iterable[Formula]) -> Formula:
    kept = [f for f in fs if not is_false(f)]
    if any(is_true(f) for f in kept):
        return TRUE
    if not kept:
        return FALSE
    return kept[0] if len(kept) == 1 else _map(_or, *kept)


def both(a: Formula, b: Formula) -> Formula:
    return all_of((a, b))


def either(a: Formula, b: Formula) -> Formula:
    return any_of((a, b))


def implies(a: Formula, b: Formula) -> Formula:
    return either(negation(a), b)


def choose(c: Formula, a: Formula, b: Formula) -> Formula:
    """Returns the formula `a if c else b`.

    In general c occurs twice, once in each polarity. If a or b is a constant, which is how `and`,
    `or` and `implies` arrive here, it occurs once, so chains of them stay short.
    """
    if is_true(c) or a is b:
        return a
    if is_false(c):
        return b
    if is_false(b):
        return both(c, a)
    if is_true(b):
        return implies(c, a)
    if is_true(a):
        return either(c, b)
    if is_false(a):
        return both(negation(c), b)
    return both(implies(c, a), implies(negation(c), b))


def equivalent(a: Formula, b: Formula) -> Formula:
    # The sides of `==` are in both polarities at once, so it needs plain formulas. Constants go to
    # `implies` too, which folds them.
    if a.plain and b.plain and not any(f(x) for f in (is_true, is_false) for x in (a, b)):
        return lift(a.pos == b.pos)
    return both(implies(a, b), implies(b, a))


MARKED = "marked "
_names = count()


@contextmanager
def restarting_names() -> Iterator[None]:
    """Numbers the names in a block from 0. Its terms must not be combined with those outside it.

    Z3's heuristics follow the hashes of names, so a proof would otherwise depend on earlier ones.
    """
    global _names
    before, _names = _names, count()
    try:
        yield
    finally:
        _names = before


def next_number() -> int:
    return next(_names)


def fresh_const(sort: Any, base: str = "x") -> Any:
    """A constant whose name ends in `!` and a number that no other has."""
    return z3.Const(f"{base}!{next_number()}", sort)


def _quantify(quantifier: Any, xs: list[Any], f: Formula) -> Formula:
    if not xs or is_true(f) or is_false(f):
        return f
    return _map(lambda x: x if x.ast.value in (_TRUE, _FALSE) else quantifier(xs, x), f)


def every(xs: list[Any], f: Formula) -> Formula:
    """The universal quantification of f over the constants xs."""
    return _quantify(z3.ForAll, xs, f)


def some(xs: list[Any], f: Formula) -> Formula:
    """The existential quantification of f over the constants xs."""
    return _quantify(z3.Exists, xs, f)


def mark(term: Any) -> Any:
    """Returns `marked(term)`: a trigger that matches Skolem constants (../solving/clauses.py)."""
    return z3.Function(MARKED + term.sort().name(), term.sort(), z3.BoolSort())(term)


def bound_sorts(quantifier: Any) -> list[Any]:
    """The sorts of the variables of a quantifier."""
    return [quantifier.var_sort(i) for i in range(quantifier.num_vars())]


def instantiate(quantifier: Any, terms: Sequence[Any]) -> Any:
    """The body of a quantifier, with these terms for its variables."""
    # Z3 numbers bound variables from the last one: the last has the de Bruijn index 0.
    return z3.substitute_vars(quantifier.body(), *reversed(terms))


# Skolem constants


def skolem(f: Any, asserted: bool = True) -> Any:
    """Skolemises the existential quantifiers that are not below a universal one.

    For example, `exists x. P(x)` becomes `P(x!7)`, with a fresh constant. Only `and`, `or`, `not`
    and `implies` are looked into.
    """
    if (kind := kind_of(f)) in JUNCTORS:
        return JUNCTORS[kind](*(skolem(c, asserted) for c in operands(f)))
    if kind == z3.Z3_OP_NOT:
        return _not(skolem(f.arg(0), not asserted))
    if kind == z3.Z3_OP_IMPLIES:
        return _or(_not(skolem(f.arg(0), not asserted)), skolem(f.arg(1), asserted))
    if z3.is_quantifier(f) and f.is_exists() == asserted:
        new = [fresh_const(f.var_sort(i), f.var_name(i).split("!")[0]) for i in range(f.num_vars())]
        return skolem(instantiate(f, new), asserted)
    return f


def list_disjuncts(f: Any, asserted: bool = True) -> list[Any]:
    """Returns formulas whose disjunction is equivalent to f, or to its negation.

    The negated goal `not forall x. p(x) implies a(x) and b(x)` has one for a, and one for b.
    """
    if z3.is_quantifier(f) and f.is_exists() == asserted:
        xs = [fresh_const(sort) for sort in bound_sorts(f)]
        return [z3.Exists(xs, part) for part in list_disjuncts(instantiate(f, xs), asserted)]
    if (kind := kind_of(f)) == z3.Z3_OP_NOT:
        return list_disjuncts(f.arg(0), not asserted)
    if kind not in JUNCTORS or not f.num_args():
        return [f if asserted else _not(f)]
    *others, last = parts = operands(f)
    if (kind == z3.Z3_OP_OR) == asserted:
        return [disjunct for part in parts for disjunct in list_disjuncts(part, asserted)]
    # Only the last part, the conclusion, is split, so that the number does not multiply.
    premises = others if asserted else [_not(other) for other in others]
    return [_and(*premises, disjunct) for disjunct in list_disjuncts(last, asserted)]


# A quantifier with more combinations of constants than this is not instantiated.
MAX_INSTANCES = 40


def instantiate_alternations(f: Any, known: dict[str, list[Any]], asserted: bool = True) -> Any:
    """Adds ground instances to each outer `forall x. exists y`.

    In an instance, x is one of the `known` constants (given by the name of their sort), and y is a
    fresh one. With the constant a, `forall x. exists y. R(x, y)` gets the conjunct `R(a, y!7)`.
    That does not affect satisfiability, but gives y a name, at which the caller can state that maps
    are total.
    """
    if (kind := kind_of(f)) in JUNCTORS:
        return JUNCTORS[kind](*(instantiate_alternations(c, known, asserted) for c in operands(f)))
    if kind == z3.Z3_OP_NOT:
        return _not(instantiate_alternations(f.arg(0), known, not asserted))
    if z3.is_quantifier(f) and f.is_exists() != asserted and alternates(f.body(), asserted):
        choices = [known.get(sort.name(), []) for sort in bound_sorts(f)]
        if 0 < prod(map(len, choices)) <= MAX_INSTANCES:
            bodies = [instantiate(f, xs) for xs in product(*choices)]
            # Below a negation the quantifier is an `exists`, whose instances are disjuncts.
            return (_and if asserted else _or)(f, *(skolem(b, asserted) for b in bodies))
    return f


def alternates(f: Any, asserted: bool = True) -> bool:
    """Does the formula have a quantifier that is existential in this polarity?"""
    if z3.is_quantifier(f):
        return bool(f.is_exists() == asserted) or alternates(f.body(), asserted)
    if (kind := kind_of(f)) == z3.Z3_OP_NOT:
        return alternates(f.arg(0), not asserted)
    return kind in JUNCTORS and any(alternates(c, asserted) for c in operands(f))


def is_closed(term: Any) -> bool:
    """Is the term free of quantifiers and their variables?"""
    return bool(z3.is_app(term)) and all(map(is_closed, term.children()))


def _walk_applications(fs: Iterable[Any]) -> Iterator[tuple[z3.Ast, int]]:
    """Yields each distinct application in the formulas, with its arity."""
    seen: set[int] = set()
    kept = list(fs)  # the formulas keep their parts alive
    todo = [f.ast for f in kept]
    while todo:
        ast = todo.pop()
        if ast.value in seen:
            continue
        seen.add(ast.value)
        if (kind := z3.Z3_get_ast_kind(C_CONTEXT, ast)) == z3.Z3_QUANTIFIER_AST:
            todo.append(z3.Z3_get_quantifier_body(C_CONTEXT, ast))
        elif kind == z3.Z3_APP_AST:
            arguments = direct.arguments(ast)
            todo += arguments
            yield ast, len(arguments)


def applications(fs: Iterable[Any], functions: bool = True) -> list[Any]:
    """The applications of uninterpreted symbols; only constants unless `functions` is true."""
    return [
        z3.ExprRef(ast, CONTEXT)
        for ast, arity in _walk_applications(fs)
        if (functions or not arity) and direct.operator(ast) == z3.Z3_OP_UNINTERPRETED
    ]


def symbols(fs: Iterable[Any]) -> list[Any]:
    """The uninterpreted symbols in formulas."""
    kept = list(fs)  # raw handles hold no reference, so these keep the symbols alive
    used = (z3.Z3_get_app_decl(C_CONTEXT, ast) for ast, _ in _walk_applications(kept))
    distinct = {symbol.value: symbol for symbol in used}
    return [
        z3.FuncDeclRef(symbol, CONTEXT)
        for symbol in distinct.values()
        if z3.Z3_get_decl_kind(C_CONTEXT, symbol) == z3.Z3_OP_UNINTERPRETED
    ]


def symbols_of(fs: Iterable[Any]) -> tuple[set[str], list[Any]]:
    """The names of the uninterpreted symbols in formulas, and the fresh constants among them."""
    named = [(symbol.name(), symbol) for symbol in symbols(fs)]
    fresh = [symbol() for name, symbol in named if "!" in name and not symbol.arity()]
    return {name for name, _ in named}, fresh


def constants(fs: Iterable[Any]) -> dict[str, list[Any]]:
    """The constants of uninterpreted sorts in formulas, by sort."""
    by_sort: dict[str, list[Any]] = {}
    for e in applications(fs, functions=False):
        if e.sort_kind() == z3.Z3_UNINTERPRETED_SORT:
            by_sort.setdefault(e.sort().name(), []).append(e)
    return {s: sorted(cs, key=lambda e: e.decl().name()) for s, cs in by_sort.items()}
