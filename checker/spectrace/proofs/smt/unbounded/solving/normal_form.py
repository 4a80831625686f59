"""Translates Z3 formulas over relations and constants into plain trees in negation normal form.

grounding.py instantiates the same formulas, and evaluates them in candidate models, many times.
These trees give it few kinds of nodes, and numbers that it can use as indices into tables.

A term is a number. A variable is the count of the variables that are bound outside it (its de
Bruijn level), and the constant with index i is `~i`. So in `forall x. exists y. r(x, y, c)`, the
terms of r are 0, 1 and `~0`, if c is the first constant.
"""

from __future__ import annotations

from typing import Any, NamedTuple

import z3

Term = int


class NotRelational(Exception):
    """A formula applies a function to a variable, or quantifies over numbers."""


class Relation(NamedTuple):
    """A literal. The relation None is equality."""

    relation: int | None  # an index into `Signature.relations`
    terms: tuple[Term, ...]
    sign: bool


class Opaque(NamedTuple):
    """A formula without variables, which is left to the solver."""

    formula: Any


class Junction(NamedTuple):
    conjunctive: bool
    parts: tuple[Tree, ...]


class Quantifier(NamedTuple):
    universal: bool
    sorts: tuple[int, ...]  # indices into `Signature.sorts`
    body: Tree
    free: frozenset[Term]  # the variables of outer quantifiers that it uses


Tree = Relation | Opaque | Junction | Quantifier


class Signature:
    """Translates formulas, and numbers their symbols."""

    def __init__(self) -> None:
        self.sorts: list[Any] = []
        self.relations: list[Any] = []
        self.domains: list[tuple[int, ...]] = []  # the sorts of each relation's arguments
        self.constants: list[Any] = []
        self.constant_sorts: list[int] = []
        self._indices: dict[int, int] = {}  # by the id of a sort, a relation or a constant
        self._trees: dict[tuple[int, bool, int], Tree] = {}

    def translate(self, f: Any, sign: bool = True, depth: int = 0) -> Tree:
        """Returns the tree of a formula below `depth` variables, negated unless `sign` is true.

        The caller must keep the formula alive, as results are cached by id. Raises NotRelational.
        """
        key = f.get_id(), sign, depth
        if key not in self._trees:
            self._trees[key] = self._translate(f, sign, depth)
        return self._trees[key]

    def _translate(self, f: Any, sign: bool, depth: int) -> Tree:
        if z3.is_quantifier(f):
            return self._quantifier(f, sign, depth)
        if z3.is_var(f):
            # A Boolean variable becomes an equation with the constant true.
            return Relation(None, (self._term(f, depth), self._term(z3.BoolVal(True), depth)), sign)
        kind = f.decl().kind()
        operands = f.children()
        if kind in (z3.Z3_OP_AND, z3.Z3_OP_OR, z3.Z3_OP_TRUE, z3.Z3_OP_FALSE):
            parts = tuple(self.translate(operand, sign, depth) for operand in operands)
            return Junction((kind in (z3.Z3_OP_AND, z3.Z3_OP_TRUE)) == sign, parts)
        if kind == z3.Z3_OP_NOT:
            return self.translate(operands[0], not sign, depth)
        if kind == z3.Z3_OP_IMPLIES:
            premise = self.translate(operands[0], not sign, depth)
            return Junction(not sign, (premise, self.translate(operands[1], sign, depth)))
        if kind == z3.Z3_OP_ITE:
            then, otherwise = (self.translate(operand, sign, depth) for operand in operands[1:])
            return self._cases(operands[0], then, otherwise, depth)
        try:
            return self._atom(f, sign, depth)
        except NotRelational:
            if _has_variables(f):
                raise
            return Opaque(f if sign else z3.Not(f))

    def _quantifier(self, f: Any, sign: bool, depth: int) -> Tree:
        universal = f.is_forall() == sign
        sorts = tuple(self._sort(f.var_sort(i)) for i in range(f.num_vars()))
        body = self.translate(f.body(), sign, depth + len(sorts))
        free = frozenset(variable for variable in _variables(body) if variable < depth)
        if isinstance(body, Quantifier) and body.universal == universal:
            return Quantifier(universal, (*sorts, *body.sorts), body.body, free)
        return Quantifier(universal, sorts, body, free)

    def _cases(self, condition: Any, then: Tree, otherwise: Tree, depth: int) -> Tree:
        """Returns the tree of `then if condition else otherwise`, as two implications."""
        if_true = Junction(False, (self.translate(condition, False, depth), then))
        if_false = Junction(False, (self.translate(condition, True, depth), otherwise))
        return Junction(True, (if_true, if_false))

    def _atom(self, f: Any, sign: bool, depth: int) -> Tree:
        declaration = f.decl()
        kind = declaration.kind()
        operands = f.children()
        if kind in (z3.Z3_OP_EQ, z3.Z3_OP_DISTINCT) and len(operands) == 2:
            equal = (kind == z3.Z3_OP_EQ) == sign
            if z3.is_bool(operands[0]):
                then, otherwise = (
                    self.translate(operands[1], s, depth) for s in (equal, not equal)
                )
                return self._cases(operands[0], then, otherwise, depth)
            return Relation(None, tuple(self._term(x, depth) for x in operands), equal)
        if kind != z3.Z3_OP_UNINTERPRETED:
            raise NotRelational
        terms = tuple(self._term(operand, depth) for operand in operands)
        if declaration.get_id() not in self._indices:
            self._indices[declaration.get_id()] = len(self.relations)
            self.relations.append(declaration)
            self.domains.append(tuple(self._sort(operand.sort()) for operand in operands))
        return Relation(self._indices[declaration.get_id()], terms, sign)

    def _term(self, term: Any, depth: int) -> Term:
        if z3.is_var(term):
            # Z3 counts variables from the innermost one (de Bruijn indices).
            return depth - 1 - int(z3.get_var_index(term))
        if not z3.is_const(term):
            raise NotRelational
        sort = self._sort(term.sort())
        if term.get_id() not in self._indices:
            self._indices[term.get_id()] = self.add_constant(term, sort)
        return ~self._indices[term.get_id()]

    def add_constant(self, constant: Any, sort: int) -> int:
        self.constants.append(constant)
        self.constant_sorts.append(sort)
        return len(self.constants) - 1

    def _sort(self, sort: Any) -> int:
        """The index of a sort. All values of a finite one become constants."""
        if sort.get_id() not in self._indices:
            values = _finite_values(sort)
            self._indices[sort.get_id()] = len(self.sorts)
            self.sorts.append(sort)
            for value in values:
                self._term(value, 0)
        return self._indices[sort.get_id()]


def _variables(tree: Tree) -> frozenset[Term]:
    """The free variables of a tree."""
    match tree:
        case Relation():
            return frozenset(term for term in tree.terms if term >= 0)
        case Junction():
            return frozenset().union(*map(_variables, tree.parts))
        case Quantifier():
            return tree.free
    return frozenset()


def _finite_values(sort: Any) -> list[Any]:
    """The values of the Boolean sort or an enum; none for an uninterpreted sort."""
    if sort.kind() == z3.Z3_UNINTERPRETED_SORT:
        return []
    if sort.kind() == z3.Z3_BOOL_SORT:
        return [z3.BoolVal(False), z3.BoolVal(True)]
    if sort.kind() == z3.Z3_DATATYPE_SORT:
        constructors = [sort.constructor(i) for i in range(sort.num_constructors())]
        if not any(constructor.arity() for constructor in constructors):
            return [constructor() for constructor in constructors]
    raise NotRelational


def _has_variables(f: Any) -> bool:
    return bool(z3.is_var(f) or z3.is_quantifier(f)) or any(map(_has_variables, f.children()))
