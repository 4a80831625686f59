"""Proves relational formulas unsatisfiable by adding the instances that a candidate model violates.

This is a fallback of proofs for any size. The solver's own instantiation is quick or does not end,
depending on its random seed, once a sort has an `exists` below a `forall`. So here the solver gets
no quantifiers. Each quantified subformula is replaced by an activation literal (`switch`). That of
an `exists` implies its body at fresh Skolem constants, its witnesses. That of a `forall` implies
the instances that have been added so far, at first none. Then this is repeated:

1. Solve. If the answer is `unsat`, so are the formulas.
2. Read the model into a NumPy table for each relation, and evaluate in these every `forall` whose
   literal is true.
3. Add some instances that are false. If there are none, give up.

The search is fair: it introduces a witness only when all universal formulas hold of the elements so
far, and then for the oldest elements first. The *age* of a constant is the length of the chain of
witnesses that has led to it, so the oldest have the lowest number.

Formulas are the trees of normal_form.py, in which a term t >= 0 is a variable, and any other is the
constant with the index `~t`.

Invariant: the solver gets only instances of the formulas, with a fresh constant for each `exists`.
So its `unsat` is sound, whichever instances are chosen. No model is ever reported.

For example, `forall x. exists y. r(x, y)` is at first a bare literal s. A model in which the
constant c has no such y adds the instance `s implies t`, and `t implies r(c, w)` for a new literal
t and a witness w of age 1. The trees are in negation normal form, so implications in this one
direction suffice.

Sorts, relations and constants are indices into the lists of a `Signature`. A variable is the number
of variables that are bound outside it, so `values[t]` is its value. An element is a value of the
model, which several constants may share, and is numbered within its sort. A `Bit` is a Z3 formula
or a Python bool, and `term` makes it a Z3 formula.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from math import inf, prod
from typing import Any

import numpy as np
import z3
from numpy.typing import NDArray
from z3 import z3core

from spectrace.core.interface.runtime import cap_timeout
from spectrace.proofs.smt.bits import Bit, all_of, any_of, either, negation, term
from spectrace.proofs.smt.direct import CONTEXT, TRUE_ADDRESS, assume
from spectrace.proofs.smt.interrupts import read_resources
from spectrace.proofs.smt.timeouts import check, count_resources
from spectrace.proofs.smt.unbounded.solving.normal_form import (
    Junction,
    NotRelational,
    Opaque,
    Quantifier,
    Relation,
    Signature,
    Tree,
)
from spectrace.proofs.smt.unbounded.terms.formula import fresh_const

MAX_INSTANCES = 24  # of one quantifier in one round
MAX_WITNESSES = 1  # replaces MAX_INSTANCES for a quantifier whose instances have new constants
MAX_CELLS = 1 << 23  # assignments at which a formula is evaluated at once
# The work of Python, in Z3's resources.
ATOM_RESOURCES = 20  # for reading an atom from a model
TREE_RESOURCES = 20  # for evaluating one node of a formula, beside its cells
CELLS_PER_RESOURCE = 500

UNUSED = -1  # in place of a constant, for a variable that a formula does not use

Constants = tuple[int, ...]  # indices into `Signature.constants`


class _TooManyElements(Exception):
    """The candidate model is too large to evaluate a formula in it."""


def is_unsatisfiable(formulas: Sequence[Any], seconds: float | None, end: float | None) -> bool:
    """Do instances refute the formulas within `seconds` of processor time?

    Within `counting_work`, these stand for resources. Raises TimeLimitExceeded at `end`.
    """
    resources = count_resources(seconds)
    try:
        grounder = _Grounder(formulas)
        measure = grounder.count_work if resources else time.process_time
        limit = measure() + (inf if seconds is None else resources or seconds)
        while measure() < limit:
            answer = check(grounder.solver, cap_timeout(end, seconds), end=end)
            if answer != z3.sat or not grounder.refine():
                return bool(answer == z3.unsat)
    except NotRelational, _TooManyElements, RecursionError:
        pass
    return False


@dataclass(eq=False)
class _Universal:
    """A universal formula with constants for its free variables."""

    switch: Any  # implies all instances
    tree: Quantifier
    outer: Constants  # the values of the enclosing variables
    makes_witnesses: bool  # whether its instances have new constants
    instances: set[Constants] = field(default_factory=set)  # those that the solver has


class _Grounder:
    """A solver with some instances of the formulas."""

    def __init__(self, formulas: Sequence[Any]) -> None:
        self.signature = Signature()
        self.solver = z3.SimpleSolver()
        # The Z3 formula of each ground atom, by its relation (None for equality) and arguments.
        self.atoms: dict[tuple[int | None, Constants], Any] = {}
        self.universals: list[_Universal] = []
        self.witnesses: dict[int, Any] = {}  # by constant: the switch of its `exists`
        self.ages: dict[int, int] = {}  # by constant: how many witnesses have led to it
        # The switch of each quantifier, by the id() of its tree and the values of outer variables.
        self._switches: dict[tuple[int, Constants], Bit] = {}
        self._work = 0  # that of Python

        # An equivalent formula without the variables that an equation defines has smaller tables.
        eliminate = z3.Tactic("qe-light")
        self._formulas = [eliminate(formula).as_expr() for formula in formulas]
        trees = [self.signature.translate(formula) for formula in self._formulas]
        for index, sort in enumerate(self.signature.sorts):
            if index not in self.signature.constant_sorts:  # no sort is empty
                self.signature.add_constant(fresh_const(sort), index)
        assume(self.solver, [term(self._ground(tree, ())) for tree in trees])

    def count_work(self) -> int:
        return self._work + read_resources(self.solver)

    def _ground(self, tree: Tree, values: Constants) -> Bit:
        """Returns the tree with `values` for its variables, and switches for its quantifiers."""
        match tree:
            case Relation(relation, terms, sign):
                atom = self._atom(relation, tuple(values[t] if t >= 0 else ~t for t in terms))
                return atom if sign else negation(atom)
            case Junction(conjunctive, parts):
                return (all_of if conjunctive else any_of)(self._ground(x, values) for x in parts)
            case Opaque(formula):
                return formula
        # Instances that differ only in variables which the quantifier does not use share a switch.
        used = tuple(value if i in tree.free else UNUSED for i, value in enumerate(values))
        if (id(tree), used) not in self._switches:
            self._switches[id(tree), used] = self._ground_quantifier(tree, used)
        return self._switches[id(tree), used]

    def _ground_quantifier(self, tree: Quantifier, values: Constants) -> Bit:
        switch = fresh_const(z3.BoolSort(), "holds")
        if tree.universal:
            self.universals.append(_Universal(switch, tree, values, _has_exists(tree.body)))
        else:
            witnesses = tuple(self._add_witness(sort, switch, values) for sort in tree.sorts)
            self._require(switch, self._ground(tree.body, values + witnesses))
        return switch

    def _atom(self, relation: int | None, constants: Constants) -> Bit:
        """Returns a relation applied to constants. The relation None is equality."""
        if relation is None and constants[0] == constants[1]:
            return True
        if (relation, constants) not in self.atoms:
            arguments = [self.signature.constants[constant] for constant in constants]
            if relation is None:
                atom = arguments[0] == arguments[1]
            else:
                declaration = self.signature.relations[relation]
                array = (z3.Ast * len(arguments))(*(argument.ast for argument in arguments))
                ast = z3core.Z3_mk_app(CONTEXT.ref(), declaration.ast, len(array), array)
                atom = z3.BoolRef(ast, CONTEXT)
            self.atoms[relation, constants] = atom
        return self.atoms[relation, constants]

    def _add_witness(self, sort: int, switch: Any, values: Constants) -> int:
        constant = self.signature.add_constant(
            fresh_const(self.signature.sorts[sort], "some"), sort
        )
        self.witnesses[constant] = switch
        self.ages[constant] = self._age(values) + 1
        return constant

    def _age(self, constants: Constants) -> int:
        return max((self.ages.get(constant, 0) for constant in constants), default=0)

    def _require(self, switch: Any, condition: Bit) -> None:
        assume(self.solver, [term(either(negation(switch), condition))])

    def refine(self) -> bool:
        """Adds instances that the solver's model violates. Returns False if there is none.

        Instances that need no witnesses come first. Only without any are the others added, and of
        those only the ones over the oldest constants.
        """
        model = _Candidate(self, self.solver.model())
        active = [x for x in self.universals if model.has(x.outer) and model.is_true(x.switch)]
        violated = self._violated(model, [x for x in active if not x.makes_witnesses])
        if not violated:
            violated = self._violated(model, [x for x in active if x.makes_witnesses])
            oldest = min((self._age(x.outer + values) for x, values in violated), default=0)
            violated = [
                (x, values) for x, values in violated if self._age(x.outer + values) == oldest
            ]
        for universal, values in violated:
            universal.instances.add(values)
            instance = self._ground(universal.tree.body, universal.outer + values)
            self._require(universal.switch, instance)
        self._work += model.work
        return bool(violated)

    def _violated(
        self, model: _Candidate, universals: list[_Universal]
    ) -> list[tuple[_Universal, Constants]]:
        """For each formula, the oldest values for which it is false and not yet instantiated."""
        violated = []
        for universal in universals:
            limit = MAX_WITNESSES if universal.makes_witnesses else MAX_INSTANCES
            new = (x for x in model.counterexamples(universal) if x not in universal.instances)
            violated += [(universal, values) for _, values in zip(range(limit), new, strict=False)]
        return violated


class _Candidate:
    """A model of the instances so far, as tables. An atom that no instance has is false."""

    def __init__(self, grounder: _Grounder, model: z3.ModelRef) -> None:
        self._model = model
        self.work = ATOM_RESOURCES * len(grounder.atoms)
        # This is the output parameter of `Z3_model_eval`, which `is_true` calls through Z3's C API.
        self._result = (z3.Ast * 1)()
        signature = grounder.signature
        # Of each sort, the oldest constant for each element. Unused witnesses are left out.
        self._elements: list[list[int]] = [[] for _ in signature.sorts]
        self._element_of = {UNUSED: 0}  # by constant: its index in the tables
        # `by_value` maps Z3's id of a value to its element. `values` keeps those objects alive, so
        # that Z3 does not reuse their ids.
        by_value: dict[int, int] = {}
        values = []
        for constant in sorted(
            range(len(signature.constants)), key=lambda c: grounder.ages.get(c, 0)
        ):
            if constant in grounder.witnesses and not self.is_true(grounder.witnesses[constant]):
                continue
            values.append(model.eval(signature.constants[constant], model_completion=True))
            elements = self._elements[signature.constant_sorts[constant]]
            self._element_of[constant] = by_value.setdefault(values[-1].get_id(), len(elements))
            if self._element_of[constant] == len(elements):
                elements.append(constant)
        self._ages = [np.array([grounder.ages.get(c, 0) for c in x]) for x in self._elements]

        self._tables = [np.zeros(self._shape(sorts), np.bool_) for sorts in signature.domains]
        for (relation, constants), atom in grounder.atoms.items():
            if relation is not None and self.has(constants) and self.is_true(atom):
                self._tables[relation][tuple(self._element_of[c] for c in constants)] = True

    def _shape(self, sorts: Sequence[int], cells: int = 1) -> list[int]:
        """Returns the number of elements of each sort. Raises _TooManyElements.

        cells: the size of the outer axes, by which a table of this shape is multiplied.
        """
        shape = [len(self._elements[sort]) for sort in sorts]
        if cells * prod(shape) > MAX_CELLS:
            raise _TooManyElements
        return shape

    def has(self, constants: Constants) -> bool:
        """Are all these constants in the model? A witness is only if its switch is true."""
        return all(constant in self._element_of for constant in constants)

    def is_true(self, formula: Any) -> bool:
        z3core.Z3_model_eval(CONTEXT.ref(), self._model.model, formula.ast, True, self._result)
        return bool(self._result[0].value == TRUE_ADDRESS)

    def counterexamples(self, universal: _Universal) -> Iterator[Constants]:
        """Yields the values for which the body of a formula is false, the oldest first."""
        sorts = universal.tree.sorts
        outer = [self._element_of[constant] for constant in universal.outer]
        holds = self._evaluate_body(universal.tree, outer, ())
        if holds.all():
            return
        # The last variable has the first axis, so the axes are reversed, and then the columns.
        false_at = np.argwhere(np.broadcast_to(~holds, self._shape(sorts[::-1])))[:, ::-1]
        ages = np.max([self._ages[sort][false_at[:, i]] for i, sort in enumerate(sorts)], axis=0)
        for row in false_at[np.argsort(ages, kind="stable")]:
            yield tuple(self._elements[sort][i] for sort, i in zip(sorts, row, strict=True))

    def _evaluate_body(
        self, tree: Quantifier, values: list[Any], axes: tuple[int, ...]
    ) -> NDArray[np.bool_]:
        """Returns the truth of a quantifier's body, with a new leading axis for each bound
        variable.

        The n-th variable that has an axis, from 0, is `arange` followed by n axes of length 1. For
        x and y, the shapes are (X,) and (Y, 1), so `table[x, y]` broadcasts to (Y, X). An axis of a
        variable that the body does not use has length 1, or is absent if it would lead.
        """
        shape = self._shape(tree.sorts, prod(axes))
        bound = [np.arange(n).reshape(-1, *[1] * i) for i, n in enumerate(shape, len(axes))]
        return np.asarray(self._evaluate(tree.body, [*values, *bound], (*axes, *shape)))

    def _evaluate(self, tree: Tree, values: list[Any], axes: tuple[int, ...]) -> Any:
        """Returns the truth of a tree for all values of the bound variables at once.

        values: for each variable, an element, or an array of all elements along an axis of its own.
        axes: the lengths of these axes, in the order of the variables. NumPy's order is reversed.
        """
        self.work += TREE_RESOURCES + prod(axes) // CELLS_PER_RESOURCE
        match tree:
            case Relation(relation, terms, sign):
                at = tuple(values[t] if t >= 0 else self._element_of[~t] for t in terms)
                truth = np.equal(at[0], at[1]) if relation is None else self._tables[relation][at]
                return truth if sign else ~truth
            case Junction(conjunctive, parts):
                truth = np.bool_(conjunctive)
                for part in parts:
                    value = self._evaluate(part, values, axes)
                    truth = truth & value if conjunctive else truth | value
                return truth
            case Opaque(formula):
                return np.bool_(self.is_true(formula))
        truth = self._evaluate_body(tree, values, axes)
        # The axes before those of the outer variables belong to this quantifier, and are reduced.
        bound = tuple(range(truth.ndim - len(axes)))
        return truth.all(bound) if tree.universal else truth.any(bound)


def _has_exists(tree: Tree) -> bool:
    """Does grounding the tree add witnesses? An `exists` below a further `forall` adds none yet."""
    if isinstance(tree, Junction):
        return any(map(_has_exists, tree.parts))
    return isinstance(tree, Quantifier) and not tree.universal
