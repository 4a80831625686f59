"""The lemma search's queries for any size, with clauses as hypotheses.

Lemmas that suffice at each fixed size may not suffice for all sizes at once: an argument that
follows a ring grows with the ring. So further lemmas are derived from the solver's models for any
size, given as truth tables of atoms. Small models are tried first, with one to three elements of a
sort.
"""

from __future__ import annotations

import time
from dataclasses import replace
from itertools import product
from typing import Any

import numpy as np
import z3

from spectrace.base.deadline import TimeLimitExceeded
from spectrace.core.typed.types import Enum, Sort, Type
from spectrace.core.typed.values import Value
from spectrace.engines.smt import plan as p
from spectrace.engines.smt.plan import Query
from spectrace.engines.smt.timeouts import check
from spectrace.engines.smt.unbounded.expr import Env, UnboundedExpressions
from spectrace.engines.smt.unbounded.formula import (
    Formula,
    any_of,
    constants,
    implies,
    instantiate_alternations,
    negation,
    skolem,
    unknown,
)
from spectrace.engines.smt.unbounded.induction import Unbounded
from spectrace.engines.smt.unbounded.shapes import NeedsIntegers, NotEncodable
from spectrace.proving.lemmas.atoms import Atom, Atoms, Clause
from spectrace.proving.lemmas.backward import (
    INITIALLY,
    QueryKey,
    Target,
    Undecided,
    UnsatCores,
    query_key,
)
from spectrace.proving.lemmas.samples import Bits, Tables

SIZES = (1, 2, 3)  # elements of each sort in a model
TIMEOUT = 3.0  # seconds for an attempt
LONG_TIMEOUT = 10.0  # seconds for an IMPLIED query, which saves many others


class AnySize:
    """An oracle (backward.py) for any size."""

    def __init__(
        self, encoded: Unbounded, vocabulary: Atoms, end: float, start: UnsatCores
    ) -> None:
        self.encoded = encoded
        self.vocabulary = vocabulary
        self.end = end
        self.actions = {n: i for i, n in enumerate(p.distinct(encoded.steps))}
        self._clause_formulas: dict[Clause, Formula] = {}
        self._model: Any = None
        self.implied = self._find_implied(start)

    def _find_implied(self, start: UnsatCores) -> dict[str, Query]:
        """The invariants that follow from the others and from the clauses found at fixed sizes.

        They need no further queries.
        """
        implied: dict[str, Query] = {}
        for name in self.encoded.plan.invariants:
            core = start.get((p.IMPLIED, name, None, ""))
            q = self.encoded.plan.implied(name, frozenset(implied))
            if core is not None and all(
                self._prove(*self._formulas(c, list(core)), LONG_TIMEOUT) is not None
                for c in self.encoded.cases(q)
            ):
                implied[name] = q
        return implied

    def goals(self) -> list[Query]:
        rest = self.encoded.plan.rest(frozenset(self.implied))
        return [
            *self.implied.values(),
            *(q for q in rest if q.kind not in (p.POSSIBLE, p.START, p.INITIALLY)),
        ]

    def parts(self, target: Target) -> list[str]:
        return [""] if target.query else [INITIALLY, *self.actions]

    def key(self, target: Target, part: str) -> QueryKey:
        return query_key(target, part, list(self.actions))

    def ask(self, target: Target, part: str, given: list[Clause]) -> frozenset[Clause] | None:
        """See Oracle. All cases of the query must be unsatisfiable."""
        used: set[Clause] = set()
        for case in self._cases(target, part):
            core = self._case(case, given if part != INITIALLY else [])
            if core is None:
                return None
            used |= core
        return frozenset(used)

    def _cases(self, target: Target, part: str) -> list[list[Formula]]:
        if target.query:
            return list(self.encoded.cases(target.query))
        assert target.clause
        if part == INITIALLY:
            where, rules = self.encoded.initially
            return [[*rules, negation(self.formula(target.clause, where))]]
        encoded = self.encoded
        hypothesis = [*encoded.good.values(), self.formula(target.clause, encoded.here)]
        cases = []
        for path in encoded.paths[self.actions[part]].completed:
            after = UnboundedExpressions(encoded.theory, path.state, path.net)
            cases.append([*hypothesis, *path.guards, negation(self.formula(target.clause, after))])
        return cases

    # the solver

    def _formulas(
        self, case: list[Formula], clauses: list[Clause]
    ) -> tuple[list[Any], dict[Any, Clause]]:
        """The assertions, and the clauses by the assumption literal that enables each."""
        asserted = [skolem(f.pos) for f in case]
        asserted[-1:] = [instantiate_alternations(f, constants(asserted)) for f in asserted[-1:]]
        names = {z3.Bool(f"given {i}"): c for i, c in enumerate(clauses)}
        extra = [z3.Implies(n, skolem(self._here(c).pos)) for n, c in names.items()]
        return [
            *asserted,
            *extra,
            *self.encoded.local_totality(asserted),
            *self.encoded.background([*asserted, *extra]),
        ], names

    def _case(self, case: list[Formula], given: list[Clause]) -> frozenset[Clause] | None:
        """The clauses in the unsat core; None if there is a counterexample.

        Raises Undecided if the solver finds neither.
        """
        assertions, names = self._formulas(case, given)
        core = self._prove(assertions, names)
        if core is None:
            self._model = (
                self._small_model([*assertions, *self.encoded.everywhere], list(names))
                or self._model
            )
            if self._model is None:
                raise Undecided
        return core

    def _prove(
        self, assertions: list[Any], names: dict[Any, Clause], timeout: float = TIMEOUT
    ) -> frozenset[Clause] | None:
        """The clauses in the unsatisfiable core; None if it is not proved."""
        self._model = None
        for formulas in (assertions, [*assertions, *self.encoded.everywhere]):
            answer, evidence = self._check(formulas, list(names), timeout)
            if answer == z3.unsat:
                core = {x.get_id() for x in evidence}
                return frozenset(c for n, c in names.items() if n.get_id() in core)
            if answer == z3.sat:
                self._model = evidence
        return None

    def _check(
        self, formulas: list[Any], names: list[Any], timeout: float = TIMEOUT
    ) -> tuple[Any, Any]:
        """The answer, with the model or the core."""
        left = self.end - time.perf_counter()
        if left <= 0:
            raise TimeLimitExceeded
        solver = z3.Solver()
        solver.add(formulas)
        answer = check(solver, min(left, timeout), *names, end=self.end)
        if answer == z3.sat:
            return answer, solver.model()
        if answer == z3.unsat:
            return answer, solver.unsat_core()
        return answer, None

    def _small_model(self, formulas: list[Any], names: list[Any]) -> Any:
        """A model in which no sort has more elements than one of SIZES; None if none is found."""
        for n in SIZES:
            size_limits = [self._at_most_elements(s, n) for s in self.sorts()]
            answer, model = self._check([*formulas, *size_limits], names)
            if answer == z3.sat:
                return model
        return None

    def sorts(self) -> list[Any]:
        """The uninterpreted sorts of the encoding."""
        theory = self.encoded.theory
        own = [theory.sort(Sort(n)) for n in self.encoded.model.sorts]
        return [
            *own,
            *(s for _, s in theory.ordered.values()),
            *(theory.quorum_sort(n) for n in theory.quorums),
        ]

    def _at_most_elements(self, sort: Any, n: int) -> Any:
        x = unknown(sort)
        cs = [unknown(sort, "few") for _ in range(n)]
        return z3.ForAll([x], z3.Or([x == c for c in cs]))

    # clauses

    def _here(self, c: Clause) -> Formula:
        if c not in self._clause_formulas:
            self._clause_formulas[c] = self.formula(c, self.encoded.here)
        return self._clause_formulas[c]

    def formula(self, c: Clause, where: UnboundedExpressions) -> Formula:
        """The clause as a formula over a state."""
        kinds: dict[int, Type] = {}
        for a, vs, _ in c.literals:
            for v, (_, t) in zip(vs, self.vocabulary.atoms[a].slots, strict=True):
                kinds[v] = t
        return self._quantify(c, where, sorted(kinds.items()), {})

    def _quantify(
        self,
        clause: Clause,
        where: UnboundedExpressions,
        remaining: list[tuple[int, Type]],
        values: dict[int, Value],
    ) -> Formula:
        if not remaining:
            return any_of(
                self._literal(a, [values[v] for v in vs], sign, where)
                for a, vs, sign in clause.literals
            )
        (v, t), *rest = remaining
        theory = self.encoded.theory
        return theory.for_all(
            t,
            lambda x: implies(
                theory.fits(t, x), self._quantify(clause, where, rest, {**values, v: x})
            ),
        )

    def _literal(self, a: int, xs: list[Value], sign: bool, where: UnboundedExpressions) -> Formula:
        atom = self.vocabulary.atoms[a]
        env: Env = {n: x for (n, _), x in zip(atom.slots, xs, strict=True)}
        f = where.formula(atom.expr, env)
        return f if sign else negation(f)

    # counterexamples

    def counterexamples(self) -> tuple[Tables, list[Bits]]:
        """The last counterexample, and the truth table of each atom in it.

        Raises Undecided if the encoding uses integers, as they cannot be listed.
        """
        if self.encoded.numbers:
            raise Undecided
        structure = Structure(self)
        return structure, [structure.table(i) for i in range(len(self.vocabulary.atoms))]


def restrict_to_epr(encoded: Unbounded, atom: Atom) -> Atom:
    """Restricts an atom to the polarities in which a lemma with it stays within EPR.

    With a forall-exists alternation within one sort the solver may not terminate, and the lemma may
    hold only because instances are finite.
    """
    try:
        formula, slots = _atom_formula(encoded, atom)
    except (NotEncodable, NeedsIntegers):
        return replace(atom, signs=(False, False))
    universal = {slot.sort().name() for slot in slots} - _alternating_sorts(encoded)
    may_be_negative = universal.isdisjoint(existential_sorts(formula.neg, False))
    may_be_positive = universal.isdisjoint(existential_sorts(formula.pos, True))
    return replace(atom, signs=(may_be_negative, may_be_positive))


def _alternating_sorts(encoded: Unbounded) -> set[str]:
    """The sorts in which the spec has a forall-exists alternation, so that lemmas may too."""
    return set().union(
        *(existential_sorts(f.pos, True, frozenset()) for f in encoded.good.values())
    )


def _atom_formula(encoded: Unbounded, a: Atom) -> tuple[Formula, list[Any]]:
    """The formula of an atom with fresh constants in its slots, and these constants."""
    slots = []
    env: Env = {}
    for n, t in a.slots:
        _, sorts, make = encoded.theory.alternatives(t)[0]
        xs = [unknown(s) for s in sorts]
        slots += xs
        env[n] = make(xs)
    return encoded.here.formula(a.expr, env), slots


def existential_sorts(f: Any, asserted: bool, universal: frozenset[str] | None = None) -> set[str]:
    """The sorts of the existential quantifiers of a formula in this polarity.

    If `universal` is given, only the sorts that are in it or have an enclosing universal
    quantifier count.
    """
    if z3.is_quantifier(f):
        bound = {f.var_sort(i).name() for i in range(f.num_vars())}
        if f.is_exists() == asserted:
            counted = bound if universal is None else bound & universal
            return counted | existential_sorts(f.body(), asserted, universal)
        return existential_sorts(
            f.body(), asserted, None if universal is None else universal | bound
        )

    operands: list[tuple[Any, bool]] = []  # each with its polarity
    if z3.is_not(f):
        operands = [(f.arg(0), not asserted)]
    elif z3.is_implies(f):
        operands = [(f.arg(0), not asserted), (f.arg(1), asserted)]
    elif z3.is_and(f) or z3.is_or(f):
        operands = [(child, asserted) for child in f.children()]
    elif z3.is_eq(f) and z3.is_bool(f.arg(0)):
        operands = list(product(f.children(), (True, False)))
    return set().union(*(existential_sorts(x, polarity, universal) for x, polarity in operands))


class Structure(Tables):
    """Evaluates atoms in a model of the solver."""

    def __init__(self, oracle: AnySize) -> None:
        super().__init__(oracle.vocabulary.atoms)
        self.oracle = oracle
        self.model = oracle._model
        self._elements: dict[str, list[Any]] = {}
        self.domains = [[self._domain(t) for _, t in a.slots] for a in self.atoms]

    def _domain(self, t: Type) -> list[Any]:
        sort = self.oracle.encoded.theory.sort(t)
        if isinstance(t, Enum):
            return [self.oracle.encoded.theory.member(t, m) for m in t.members]
        return self.elements(sort)

    def elements(self, sort: Any) -> list[Any]:
        """The elements of a sort."""
        values = self.oracle.encoded.theory.finite_values(sort)
        if values is not None:
            return values
        if sort.name() not in self._elements:
            universe = None
            if sort.kind() == z3.Z3_UNINTERPRETED_SORT:
                universe = self.model.get_universe(sort)
            self._elements[sort.name()] = list(universe) if universe else [unknown(sort)]
        return self._elements[sort.name()]

    def table(self, i: int) -> Bits:
        """The truth of an atom for each assignment of its slots."""
        atom, slots = _atom_formula(self.oracle.encoded, self.atoms[i])
        formula = atom.pos
        rows = product(*self.domains[i])
        instances = (
            z3.substitute(formula, *zip(slots, row, strict=True)) if slots else formula
            for row in rows
        )
        return np.array([[self.truth(f) for f in instances]], dtype=np.bool_)

    def truth(self, f: Any) -> bool:
        """Is a closed formula true? Quantifiers range over all elements."""
        if z3.is_quantifier(f):
            choices = [self.elements(f.var_sort(i)) for i in range(f.num_vars())]
            values = (
                self.truth(z3.substitute_vars(f.body(), *reversed(xs))) for xs in product(*choices)
            )
            return any(values) if f.is_exists() else all(values)
        if z3.is_and(f):
            return all(map(self.truth, f.children()))
        if z3.is_or(f):
            return any(map(self.truth, f.children()))
        if z3.is_not(f):
            return not self.truth(f.arg(0))
        if z3.is_implies(f):
            return not self.truth(f.arg(0)) or self.truth(f.arg(1))
        if z3.is_eq(f) and z3.is_bool(f.arg(0)):
            return self.truth(f.arg(0)) == self.truth(f.arg(1))
        return bool(z3.is_true(self.model.eval(f, model_completion=True)))
